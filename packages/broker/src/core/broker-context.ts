import type { Logger } from "@pulsewire/protocol/internal";
import type { BrokerConfig } from "../options/broker-config.ts";
import type { Storage } from "../storage/storage.ts";
import type { Clock } from "../util/clock.ts";

/** The part of the core that does not depend on any service. */
export interface BrokerContext {
  readonly config: BrokerConfig;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly storage: Storage;
}
