export { type Metric, metrics } from "./metrics.ts";
export type { ReaderStart } from "./reader-start.ts";
export {
  type Alert,
  alertsTopic,
  alertsWorker,
  deadAlertsTopic,
  deadTelemetryTopic,
  type Measurement,
  maxRedeliverCount,
  onCall,
  type Summary,
  sharedTopics,
  summaryRequest,
  telemetryTopic,
} from "./topics.ts";
export { formatValue, type Unit } from "./unit.ts";
