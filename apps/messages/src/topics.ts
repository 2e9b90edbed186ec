// Every service and the page import these definitions, so this package must not import a Node module.
import { defineRequest, defineTopic, type ReplyOf, type ValueOf } from "@pulsewire/protocol/topics";
import { z } from "zod";
import { Metric } from "./metrics.ts";

const epochMs = z.int();

/** A partitioned topic. The key keeps each metric's values in order. */
export const telemetryTopic = defineTopic({
  name: "persistent://public/default/telemetry",
  validator: z.object({ host: z.string(), metric: Metric, value: z.number(), at: epochMs }),
  key: ({ host, metric }) => `${host}/${metric}`,
});
export type Measurement = ValueOf<typeof telemetryTopic>;

/** Subscription of the alerts worker. Its instances share the load. */
export const alertsWorker = "alerts-worker";

/** Dead letter topic of that subscription. It has no definition, because it holds the invalid measurements too. */
export const deadTelemetryTopic = `${telemetryTopic.name}-${alertsWorker}-DLQ`;

/** Alerts from the worker and from users. `host` is the affected host or location. */
export const alertsTopic = defineTopic({
  name: "persistent://public/default/alerts",
  validator: z.object({ host: z.string(), text: z.string(), at: epochMs }),
  key: ({ host }) => host,
});
export type Alert = ValueOf<typeof alertsTopic>;

/** Shared subscription of the on-call team. Each alert goes to one member at a time until it is acknowledged. */
export const onCall = "on-call";

/** Redeliveries of a rejected alert before it is dead-lettered. */
export const maxRedeliverCount = 2;

/** Dead letter topic for alerts that were rejected too many times. */
export const deadAlertsTopic = alertsTopic.named(`${alertsTopic.name}-${onCall}-DLQ`);

/** Asks the alerts worker for its statistics since startup. */
export const summaryRequest = defineRequest({
  name: "alerts-worker.summary",
  validator: z.void(),
  reply: z.object({ hosts: z.array(z.string()), measurements: z.int(), alerts: z.int(), deadLetters: z.int() }),
});
export type Summary = ReplyOf<typeof summaryRequest>;

/** The topics that several apps use, for `admin.declareTopics()`. The worker and the gateway declare their own. */
export const sharedTopics = [
  { topic: telemetryTopic, partitions: 3 },
  { topic: deadTelemetryTopic, subscriptions: [alertsWorker] },
  // The subscriptions keep alerts while no dashboard is open.
  { topic: alertsTopic, subscriptions: [onCall] },
  { topic: deadAlertsTopic, subscriptions: [onCall] },
];
