import { describe, expect, it } from "vitest";
import { toEmbeddedConfig } from "../../src/broker/embedded-settings.ts";
import { chosenBrokers } from "../../src/run/chosen-brokers.ts";

describe("broker selection", () => {
  it.each([
    [undefined, ["embedded", "apache-pulsar"]],
    ["", ["embedded", "apache-pulsar"]],
    ["embedded", ["embedded"]],
    ["apache-pulsar, embedded", ["apache-pulsar", "embedded"]],
  ])("PULSEWIRE_BROKERS=%s selects %s", (value, expected) => {
    expect(chosenBrokers(value === undefined ? {} : { PULSEWIRE_BROKERS: value })).toEqual(expected);
  });

  it("rejects an unknown broker", () => {
    expect(() => chosenBrokers({ PULSEWIRE_BROKERS: "embeded" })).toThrow("PULSEWIRE_BROKERS");
  });
});

describe("toEmbeddedConfig", () => {
  it("converts Pulsar's setting names and units", () => {
    const settings = { maxMessageSize: 5, keepAliveIntervalSeconds: 2, allowAutoTopicCreation: false };
    expect(toEmbeddedConfig(settings)).toEqual({
      maxMessageSizeBytes: 5,
      keepAliveIntervalMs: 2000,
      allowAutoTopicCreation: false,
    });
  });

  it("converts minutes to milliseconds", () => {
    expect(toEmbeddedConfig({ managedLedgerMinLedgerRolloverTimeMinutes: 3 })).toEqual({
      minLedgerRolloverMs: 180_000,
    });
  });
});
