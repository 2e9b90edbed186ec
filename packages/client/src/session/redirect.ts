import type { BrokerUrls } from "../connection/connection.ts";
import type { Redirect } from "./session-types.ts";

/** A hint in CLOSE_PRODUCER or CLOSE_CONSUMER takes precedence over a topic migration. */
export function redirectTo(hint: BrokerUrls | undefined, migratedTo: BrokerUrls | undefined): Redirect | undefined {
  if (hint !== undefined) return { kind: "assigned", urls: hint };
  return migratedTo === undefined ? undefined : { kind: "migrated", urls: migratedTo };
}
