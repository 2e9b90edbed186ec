import type { Timer } from "../util/clock.ts";
import type { BrokerCore } from "./broker-core.ts";

/**
 * Periodically applies expiry, retention, backlog quotas and inactive topic deletion, using the broker's clock. Returns
 * a function that stops the timer.
 */
export function startMaintenance(core: Pick<BrokerCore, "clock" | "config" | "topics" | "logger">): () => void {
  const { clock, config, logger } = core;
  const intervalMs = Math.min(config.housekeepingIntervalMs, config.backlogQuotaCheckIntervalMs);
  let timer: Timer | undefined;
  const tick = (): void => {
    timer = clock.setTimeout(tick, intervalMs);
    try {
      core.topics.runMaintenance();
    } catch (error) {
      logger.error("Maintenance failed", { error });
    }
  };
  timer = clock.setTimeout(tick, intervalMs);
  return () => clock.clearTimeout(timer);
}
