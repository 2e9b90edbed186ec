// @module-tag long
import { expect, inject } from "vitest";
import { Peer } from "../../src/interop/peer.ts";
import { createLockedNamespace } from "../../src/suite/locked-namespace.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const java = inject("peers").find(({ name }) => name === "java");

// Shows that the simulation is one that Pulsar's own client accepts.
onEachBroker(
  "the java client behind the simulated Pulsar proxy",
  (behaviour) => {
    behaviour("reports a missing topic, then produces and consumes on the same connections", async (context) => {
      if (java?.kind !== "ready") throw new Error("the java client is missing");
      const { admin, topic } = context;
      await admin.topics.createPartitionedTopic(topic, 2);
      const missing = context.newTopic(await createLockedNamespace(admin));
      const proxy = await context.startPulsarProxy();
      const peer = await Peer.start(java.program, proxy.serviceUrl);
      context.onEnd(() => peer[Symbol.asyncDispose]());
      const request = { batching: false, compression: "NONE", messages: [{ payload: "YQ==" }] } as const;

      await expect(peer.produce({ ...request, topic: missing })).rejects.toThrow(/TopicDoesNotExistException/);

      const consumer = await peer.subscribe({ topic, subscription: "s", type: "Shared" });
      await peer.produce({ ...request, topic });
      expect(await consumer.receive(1, 10_000)).toMatchObject(request.messages);
      // One for lookups, and one to the broker.
      expect(proxy.acceptedConnections).toBe(2);
    });
  },
  { skipReason: java?.kind === "ready" ? undefined : (java?.reason ?? "peer clients are disabled") },
);
