import type { FaultProxy } from "../fault-proxy/fault-proxy.ts";
import { pass } from "../fault-proxy/frame-hook.ts";

/**
 * Cuts the connections of a proxy and resolves once the consumer behind it has subscribed again.
 *
 * Await it before cutting the next consumer of a Shared or Key_Shared subscription. If the last consumer leaves and another
 * joins during one redelivery read, Apache Pulsar 4.0.7 withholds the rest of the backlog until the next publish.
 */
export function cutConsumer(proxy: FaultProxy, reset: boolean): Promise<void> {
  const { connections } = proxy;
  proxy.cutAll({ reset });
  return new Promise((resolve) => {
    const remove = proxy.onFrame(({ type, connection }) => {
      if (type === "FLOW" && !connections.includes(connection)) {
        remove();
        resolve();
      }
      return pass;
    });
  });
}
