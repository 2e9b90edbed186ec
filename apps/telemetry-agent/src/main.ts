import { setInterval } from "node:timers/promises";
import { PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { type Measurement, telemetryTopic } from "@pulsewire/messages";
import { Computer } from "./computer.ts";

const { PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650", PULSAR_TOKEN: token } = process.env;

const client = new PulsarClient({
  serviceUrl,
  authentication: token === undefined ? undefined : new TokenAuthentication(token),
});

const producer = await client.createProducer({
  topic: telemetryTopic,
  // Buffer measurements while the broker is down, and publish them in order after reconnecting.
  sendTimeoutMs: 0,
  maxPendingMessages: 10_000,
});

const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stop.abort());

function publish(measurement: Measurement): void {
  producer.send({ value: measurement, eventTime: measurement.at }).catch((error: unknown) => {
    if (!stop.signal.aborted) console.error("a measurement was not confirmed:", error);
  });
}

const computer = new Computer();
process.send?.("ready");
try {
  for await (const _ of setInterval(1000, undefined, { signal: stop.signal })) computer.measure().forEach(publish);
} catch (error) {
  if (!stop.signal.aborted) throw error;
}

// Waits for pending sends.
await client.close({ timeoutMs: 2000 });
// A send without a receipt may still have been stored.
const { totalMsgsSent, totalSendFailed } = producer.statistics();
console.log(
  `${totalMsgsSent} measurements published${totalSendFailed === 0 ? "" : `, ${totalSendFailed} not confirmed`}`,
);
