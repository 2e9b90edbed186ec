import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient, Schema } from "@pulsewire/client";
import type { RestartableBroker } from "./restartable-broker.ts";

/** Stores a measurement and an alert as the apps did up to release a38b37f4, without topic definitions. */
export async function storeReleasedData({ serviceUrl, adminUrl }: RestartableBroker, host: string): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl });
  await admin.declareTopics([{ topic: "telemetry", partitions: 3 }]);
  await using client = new PulsarClient({ serviceUrl });
  const fields = [
    { name: "host", type: "string" },
    { name: "metric", type: "string" },
    { name: "value", type: "double" },
    { name: "at", type: "long" },
  ];
  const schema = Schema.json({ definition: { type: "record", name: "Measurement", fields } });
  const telemetry = await client.createProducer({ topic: "telemetry", schema });
  await telemetry.send({ value: { host, metric: "cpu", value: 0.5, at: Date.now() }, key: `${host}/cpu` });
  const alerts = await client.createProducer({ topic: "alerts", schema: Schema.json({ definition: false }) });
  await alerts.send({ value: { host, text: "The fridge is open", at: Date.now() }, key: host });
}
