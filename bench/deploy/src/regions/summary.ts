import type { Call } from "./load.ts";
import type { Shop } from "./shop.ts";

/** Describes how the system has recovered since a fault. A part works again once it has served a call made after it. */
export function summarizeRecovery(shop: Shop, faultAt: number): string {
  const { calls } = shop.load;
  const later = calls.filter(({ startedAt, isOk }) => startedAt > faultAt && isOk);
  const first = (route: Call["route"], timeOf: (call: Call) => number | undefined): string =>
    `${Math.min(...later.flatMap((call) => (call.route === route ? (timeOf(call) ?? []) : []))) - faultAt} ms`;
  const billedAt = new Map(shop.rows("bills").map(({ key, time }) => [key, time]));
  return [
    `sends after ${first("orders", ({ endedAt }) => endedAt)}`,
    `worker after ${first("orders", ({ key }) => billedAt.get(key))}`,
    `requests after ${first("prices", ({ endedAt }) => endedAt)}`,
    `page after ${first("tasks", ({ key }) => shop.pages[0]?.shown.get(key))}`,
  ].join(", ");
}

/** Counts the failed calls and the repeated work since a time. */
export function summarizeCosts(shop: Shop, since: number): string {
  const failed = shop.load.calls.filter(({ endedAt = 0, isOk }) => endedAt >= since && !isOk);
  const kinds = failed.map(({ route, status, answer }) => `${status ?? answer} from /${route}`);
  const repeats = (...query: Parameters<Shop["rows"]>): number => {
    const seen = new Set<string>();
    return shop.rows(...query).filter(({ key, time }) => seen.size === seen.add(key).size && time >= since).length;
  };
  return [
    `${repeats("bills", "started")} redelivered orders`,
    `${repeats("prices")} repeated requests`,
    `${failed.length} failed calls`,
    ...[...new Set(kinds)].map((kind) => `${kinds.filter((each) => each === kind).length} × ${kind}`),
  ].join(", ");
}
