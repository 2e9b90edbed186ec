import { decodeEntry, SubType } from "@pulsewire/protocol";
import type { BrokerUnderTest } from "../broker/broker-adapter.ts";
import type { FaultProxy } from "../fault-proxy/fault-proxy.ts";
import { type FrameHook, pass } from "../fault-proxy/frame-hook.ts";

/** Positions of the entries sent to one consumer after one SUBSCRIBE, grouped by key. */
type Deliveries = Map<string, bigint[]>;

/**
 * Collects the keys of one Key_Shared subscription that Apache Pulsar itself sends out of order. Call before subscribing.
 *
 * When a consumer disconnects during a redelivery read, 4.0.7 can dispatch that read ahead of the consumer's older entries.
 * No client can repair this. The embedded broker gets no such allowance: its set stays empty.
 */
export function watchReorderedKeys(broker: BrokerUnderTest, proxies: readonly FaultProxy[]): ReadonlySet<string> {
  const reordered = new Set<string>();
  const all: Deliveries[] = [];
  const byConnection = new Map<object, Map<unknown, Deliveries>>();
  const hook: FrameHook = ({ command, connection, bytes, payloadStart }) => {
    const consumers = byConnection.get(connection) ?? new Map<unknown, Deliveries>();
    if (command.type === "SUBSCRIBE" && command.body.subType === SubType.Key_Shared) {
      const deliveries: Deliveries = new Map();
      all.push(deliveries);
      byConnection.set(connection, consumers.set(command.body.consumerId, deliveries));
    }
    if (command.type !== "MESSAGE") return pass;
    const { consumerId, messageId } = command.body;
    const deliveries = consumers.get(consumerId);
    if (deliveries === undefined) return pass;
    const key = decodeEntry(bytes, payloadStart, bytes.length).metadata.partitionKey ?? "";
    const position = (BigInt(messageId.ledgerId) << 64n) + BigInt(messageId.entryId);
    if (all.some((other) => skips(other.get(key) ?? [], position))) reordered.add(key);
    deliveries.set(key, [...(deliveries.get(key) ?? []), position]);
    return pass;
  };
  if (broker.name === "apache-pulsar") for (const proxy of proxies) proxy.onFrame(hook);
  return reordered;
}

/** Whether a consumer was sent a later entry without this one. */
function skips(sent: readonly bigint[], position: bigint): boolean {
  return (sent.at(-1) ?? position) > position && !sent.includes(position);
}
