import { EmbeddedBroker } from "@pulsewire/broker";

// Unlimited retention lets every run consume the same messages.
const retentionPolicies = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
const broker = await EmbeddedBroker.start({
  maxMemoryBytes: 4 * 1024 ** 3,
  config: { defaultPolicies: { retentionPolicies } },
});
process.once("SIGTERM", () => {
  void broker.close().finally(() => process.disconnect());
});
process.send?.({ url: broker.webServiceUrl.replace("http", "ws"), serviceUrl: broker.serviceUrl });
