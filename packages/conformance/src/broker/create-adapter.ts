import { createApachePulsarAdapter } from "./apache-pulsar-adapter.ts";
import type { BrokerAdapter } from "./broker-adapter.ts";
import { createEmbeddedAdapter } from "./embedded-adapter.ts";
import type { SharedBrokerState } from "./shared-broker.ts";

export function createAdapter(state: SharedBrokerState): BrokerAdapter {
  switch (state.name) {
    case "apache-pulsar":
      return createApachePulsarAdapter(state);
    case "embedded":
      return createEmbeddedAdapter(state);
  }
}
