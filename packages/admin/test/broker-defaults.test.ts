import { expect, it } from "vitest";
import { brokerDefaultOf } from "../src/policies/broker-defaults.ts";

it.for([
  ["delayed-delivery", {}, { active: true }],
  ["delayed-delivery", { delayedDeliveryEnabled: "true" }, { active: true }],
  ["delayed-delivery", { delayedDeliveryEnabled: "false" }, { active: false }],
  ["publish-rate", { maxPublishRatePerTopicInMessages: "500" }, { publishThrottlingRateInMsg: 500 }],
  ["publish-rate", { maxPublishRatePerTopicInBytes: "1024" }, { publishThrottlingRateInByte: 1024 }],
] as const)("reads the default of %s from %o", ([name, broker, expected]) => {
  expect(brokerDefaultOf({ name }, broker)).toMatchObject(expected);
});
