import type { StartOptions } from "../standalone/standalone-options.ts";

export interface ClusterOptions extends StartOptions {
  /** Number of brokers, from 1 to 8. Default: 2. */
  readonly brokers?: number | undefined;
  /** Binary protocol port for each broker. Default: 0 for each, which picks a free port. */
  readonly ports?: readonly number[] | undefined;
  /** Admin and WebSocket port for each broker. Default: 0 for each, which picks a free port. */
  readonly httpPorts?: readonly number[] | undefined;
}
