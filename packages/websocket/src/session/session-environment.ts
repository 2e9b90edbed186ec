import type { Clock } from "@pulsewire/protocol/internal";
import type { ResolvedClientOptions } from "../options/client-options.ts";
import type { SocketPlatform } from "../socket/socket.ts";

/** Dependencies shared by a client's sessions. */
export interface SessionEnvironment {
  readonly options: ResolvedClientOptions;
  readonly platform: SocketPlatform;
  readonly clock: Clock;
  /** Returns a number in [0, 1), like Math.random. */
  readonly random: () => number;
}
