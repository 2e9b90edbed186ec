// Options that only the broker's command sets. Symbols keep them out of the public types.
import type { RefusalListener } from "../schema/topic-resets.ts";

export const HAS_DATA_ID: unique symbol = Symbol("pulsewire.hasDataId");
export const ON_SCHEMA_REFUSED: unique symbol = Symbol("pulsewire.onSchemaRefused");

export interface HiddenBrokerOptions {
  /** Gives a new storage an id. See `data-id.ts`. */
  readonly [HAS_DATA_ID]?: true;
  /** Called when the broker refuses a client's schema. */
  readonly [ON_SCHEMA_REFUSED]?: RefusalListener;
}
