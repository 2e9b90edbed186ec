import { expect } from "vitest";

/**
 * Returns how early a delayed message may arrive. Whenever Apache Pulsar reads a topic, it also dispatches messages
 * that are due within one tick (`delayedDeliveryTickTimeMillis`, default 1000). Observed with other traffic: up to 967
 * ms early, 90 ms with a 100 ms tick, and never with `isDelayedDeliveryDeliverAtTimeStrict`.
 */
function earlinessMs(brokerName: string): number {
  return brokerName === "apache-pulsar" ? 1000 : 0;
}

/**
 * Receives every message in `due` and asserts that none is early. Order is not checked: if the machine stalls, several
 * messages become due at once and arrive in topic order.
 *
 * @param due maps each payload to its delivery time in epoch milliseconds, or 0 if it is not delayed
 * @param receive returns the payload of the next message
 */
export async function receiveWhenDue(
  broker: { readonly name: string },
  due: Readonly<Record<string, number>>,
  receive: () => Promise<string>,
): Promise<void> {
  const missing = new Map(Object.entries(due));
  while (missing.size > 0) {
    const text = await receive();
    const earliestMs = (missing.get(text) ?? Number.NaN) - earlinessMs(broker.name);
    expect(Date.now(), text).toBeGreaterThanOrEqual(earliestMs);
    missing.delete(text);
  }
}
