import type { AllowTopics } from "@pulsewire/express";
import { alertsTopic, deadAlertsTopic, deadTelemetryTopic, onCall, telemetryTopic } from "@pulsewire/messages";

/** The dashboard reads these topics. It can publish and acknowledge only alerts, which the gateway validates. */
export const allowTopics: AllowTopics = [
  telemetryTopic,
  { topic: alertsTopic, publish: true, subscriptions: [onCall] },
  deadAlertsTopic.name,
  // Pages get these payloads unfiltered, with the worker's errors. Don't list such a topic if either may be private.
  deadTelemetryTopic,
];
