// Reports the limits at which a broker stops reading a producer's whole connection, for `doctor`.

import type { PublishRate, PulsarAdmin } from "@pulsewire/admin";
import { POLICIES, type Policy, readBrokerConfiguration } from "@pulsewire/admin/internal";
import { reasonOf } from "@pulsewire/protocol/internal";
import { codeOf, EXIT, exitCodeOf } from "../errors.ts";
import { describeSettings, type Finding, type NewCall, relatedTopics, settingsOf } from "./deletion-check.ts";
import { parseTarget } from "./target.ts";

const POLICY = POLICIES.find(({ name }) => name === "publish-rate") as Policy;
/** These limit the sum of a broker's topics, in addition to any policy. */
const BROKER_LIMITS = ["brokerPublisherThrottlingMaxMessageRate", "brokerPublisherThrottlingMaxByteRate"];

/** Checks a topic, its retry and dead letter topics, its namespace and the broker. Never rejects. */
export async function checkPublishRate(admin: PulsarAdmin, topic: string, newCall: NewCall): Promise<Finding[]> {
  const { namespace } = parseTarget(topic);
  try {
    const topics = relatedTopics(await admin.topics.getList(namespace, newCall()), topic);
    const broker = await readBrokerConfiguration(admin, newCall());
    const settings = await settingsOf(admin, POLICY, [...topics, namespace].map(parseTarget), broker, newCall);
    const limited = settings.filter(({ value }) => isLimit(value as PublishRate | undefined));
    const findings = describeSettings(POLICY, limited).map(({ text }) => warningOf(text));
    if (broker === undefined) {
      const detail = "cannot read the broker's own limits";
      return [...findings, { status: "skip", detail, advice: "Run this as a superuser." }];
    }
    const own = BROKER_LIMITS.filter((name) => Number(broker[name]) > 0);
    return [
      ...findings,
      ...own.map((name) => warningOf(`the broker's ${name} is ${broker[name]}, for all its topics`)),
    ];
  } catch (error) {
    // The check of the other policies has reported these.
    if (codeOf(error) === "NOT_FOUND" || exitCodeOf(error) === EXIT.denied) return [];
    return [{ status: "warn", detail: `cannot be read: ${reasonOf(error)}` }];
  }
}

function isLimit(rate: PublishRate | undefined): boolean {
  return Number(rate?.publishThrottlingRateInMsg) > 0 || Number(rate?.publishThrottlingRateInByte) > 0;
}

function warningOf(limit: string): Finding {
  return {
    status: "warn",
    detail: `${limit}: at that rate the broker stops reading the whole connection, which stalls the client's other topics`,
    advice: "If a producer can reach this limit, give it a separate client.",
  };
}
