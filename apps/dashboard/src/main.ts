import "./styles.css";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { showDeadLetters } from "./dead-letters.ts";
import { showOnCall } from "./on-call.ts";
import { showReportForm } from "./report-form.ts";
import { showSummary } from "./summary.ts";
import { showTelemetry } from "./telemetry.ts";

const client = new PulsarWebSocketClient({
  // The gateway that serves this page also serves Pulsar's WebSocket API.
  serviceUrl: location.origin.replace(/^http/, "ws"),
  // Keep waiting if the page is opened while the broker is down.
  operationTimeoutMs: 24 * 3_600_000,
});

showReportForm(client);
showSummary();
// Browsers open WebSockets one at a time, so connect the charts first.
await showTelemetry(client);
await Promise.all([showOnCall(client), showDeadLetters(client)]);
