import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { FaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { connectClient, sendTexts } from "../../../src/pulsar-client/connect-client.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** @param outside the proxy that the broker advertises as the "outside" listener */
export function namedListener(behaviour: DeclareBehaviour<OwnBroker>, outside: FaultProxy): void {
  const body = async (context: BehaviourContext<OwnBroker>): Promise<void> => {
    const { broker, topic } = context;
    outside.retarget(broker.serviceUrl);
    // Apache Pulsar standalone keeps clients on the service URL, so the listener shows up only in `proxyToBrokerUrl`.
    const proxy = await context.startProxy();
    const named: (string | undefined)[] = [];
    proxy.onFrame(({ command }) => {
      if (command.type === "CONNECT") named.push(command.body.proxyToBrokerUrl);
      return pass;
    });
    const usesOutsideListener = async (listenerName: string | undefined): Promise<boolean> => {
      const before = outside.acceptedConnections;
      const client = connectClient(context, { serviceUrl: proxy.serviceUrl, listenerName });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      await sendTexts(await client.createProducer({ topic }), ["x"]);
      expect((await consumer.receive()).getData().toString()).toBe("x");
      await client.close();
      return outside.acceptedConnections > before || named.includes(new URL(outside.serviceUrl).host);
    };
    expect(await usesOutsideListener(undefined)).toBe(false);
    expect(await usesOutsideListener("outside")).toBe(true);
    const lost = connectClient(context, { listenerName: "nowhere", operationTimeoutSeconds: 1 });
    await expect(lost.createProducer({ topic })).rejects.toThrow("Failed to create producer");
  };
  behaviour("directs pulsar-client to the requested listener", body, 180_000);
}
