import { EmbeddedBroker } from "@pulsewire/broker";

// Unlimited retention lets every run consume the same messages.
const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
const dataDir = process.argv[2];
const broker = await EmbeddedBroker.start({
  ...(dataDir === undefined ? { maxMemoryBytes: 12 * 1024 ** 3 } : { dataDir }),
  config: { defaultPolicies: { retentionPolicies: retention } },
});
process.once("SIGTERM", () => {
  void broker.close().finally(() => process.disconnect());
});
process.send?.(broker.serviceUrl);
