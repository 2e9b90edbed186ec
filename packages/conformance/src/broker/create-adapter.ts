import { behindProxy } from "../pulsar-proxy/behind-proxy.ts";
import { usesProxy } from "../run/environment.ts";
import { createApachePulsarAdapter } from "./apache-pulsar-adapter.ts";
import type { BrokerAdapter } from "./broker-adapter.ts";
import { createEmbeddedAdapter } from "./embedded-adapter.ts";
import type { SharedBrokerState } from "./shared-broker.ts";

export function createAdapter(state: SharedBrokerState): BrokerAdapter {
  const adapter = state.name === "embedded" ? createEmbeddedAdapter(state) : createApachePulsarAdapter(state);
  return usesProxy() ? behindProxy(adapter) : adapter;
}
