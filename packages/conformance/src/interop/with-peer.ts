import { inject } from "vitest";
import type { BrokerUnderTest } from "../broker/broker-adapter.ts";
import { type DeclareBehaviour, groupFixture, onEachBroker } from "../suite/on-each-broker.ts";
import { Peer } from "./peer.ts";
import type { PeerName } from "./prepare-peers.ts";

/** Declares tests that run on each broker with another vendor's client. Skips them if that client is missing. */
export function withPeer(
  name: PeerName,
  title: string,
  declare: (behaviour: DeclareBehaviour<BrokerUnderTest>, peer: () => Peer) => void,
  options: { transactions?: true } = {},
): void {
  const state = inject("peers").find((peer) => peer.name === name);
  const reason = state?.kind === "ready" ? undefined : (state?.reason ?? "peer clients are disabled");
  onEachBroker(
    title,
    (behaviour, broker) => {
      const start = async (): Promise<Peer> => {
        if (state?.kind !== "ready") throw new Error(reason);
        return await Peer.start(state.program, broker.serviceUrl, options);
      };
      declare(
        behaviour,
        groupFixture(start, (peer) => peer[Symbol.asyncDispose]()),
      );
    },
    // The local tier needs no other tool, and the gate only Java.
    { skipReason: reason, tags: (broker) => (name === "java" && broker === "apache-pulsar" ? [] : ["long"]) },
  );
}
