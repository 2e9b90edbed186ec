import type { BrokerName } from "../broker/broker-adapter.ts";
import { apachePulsarFailures } from "./apache-pulsar.ts";
import { embeddedFailures } from "./embedded.ts";

/**
 * Maps `"<group title> > <test title>"` to the reason the test fails on a broker. The run fails if a listed test
 * passes.
 */
export type KnownFailures = Readonly<Record<string, string>>;

const byBroker: Readonly<Record<BrokerName, KnownFailures>> = {
  "apache-pulsar": apachePulsarFailures,
  embedded: embeddedFailures,
};

/** Returns why a test is expected to fail on a broker, or undefined if it should pass. */
export function knownFailure(broker: BrokerName, group: string, behaviour: string): string | undefined {
  return byBroker[broker][`${group} > ${behaviour}`];
}
