import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect, it, vi } from "vitest";
import { checkPublishRate } from "../src/policies/publish-rate-check.ts";

it.for([
  ["brokerPublisherThrottlingMaxMessageRate", "brokerPublisherThrottlingMaxMessageRate is 1024"],
  ["brokerPublisherThrottlingMaxByteRate", "brokerPublisherThrottlingMaxByteRate is 1024"],
  ["maxPublishRatePerTopicInMessages", "messages=1024 bytes=unlimited by the broker's default"],
  ["maxPublishRatePerTopicInBytes", "messages=unlimited bytes=1KB by the broker's default"],
] as const)("reports the broker's %s", async ([setting, text], test) => {
  const broker = await EmbeddedBroker.start();
  test.onTestFinished(() => broker.close());
  const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  test.onTestFinished(() => admin.close());
  // The embedded broker has no such settings.
  vi.spyOn(admin, "request").mockResolvedValueOnce({ [setting]: "1024" });
  expect(await checkPublishRate(admin, "persistent://public/default/orders", () => ({}))).toMatchObject([
    { status: "warn", detail: expect.stringContaining(text) },
  ]);
});
