import type { Clock } from "@pulsewire/protocol/internal";
import { RateLimiter } from "../util/rate-limiter.ts";

/**
 * Limits the reconnect stampede when a broker comes back. A burst of 200 means that a typical client never waits. After
 * that, 1,000 attempts per second reconnect 2,000 topics within two seconds.
 */
export function createReconnectLimiter(clock: Clock): RateLimiter {
  return new RateLimiter(clock, { burst: 200, intervalMs: 1 });
}
