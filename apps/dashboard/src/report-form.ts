import { type Alert, alertsTopic } from "@pulsewire/messages";
import type { Producer, PulsarWebSocketClient } from "@pulsewire/websocket";
import { element } from "./element.ts";

/** Publishes alerts from the report form. Creates the producer lazily, so the form is usable immediately. */
export function showReportForm(client: PulsarWebSocketClient): void {
  const host = element("report-host", HTMLInputElement);
  const text = element("report-text", HTMLInputElement);
  const result = element("report-result", HTMLParagraphElement);
  let producer: Producer<Alert> | undefined;
  let isPublishing = false;

  const publish = async (): Promise<void> => {
    const alert = { host: host.value, text: text.value, at: Date.now() };
    result.textContent = "Publishing";
    try {
      // A failed producer never recovers, so replace it.
      if (producer === undefined || producer.state === "failed") {
        producer = await client.createProducer({ topic: alertsTopic });
      }
      const messageId = await producer.send({ value: alert, eventTime: alert.at });
      result.textContent = `Published as ${messageId}.`;
      if (text.value === alert.text) text.value = "";
    } catch (error) {
      result.textContent = `Failed to publish: ${(error as Error).message}`;
    }
  };
  element("report", HTMLFormElement).addEventListener("submit", (event) => {
    event.preventDefault();
    // A send stays pending while the broker is down. Ignore further clicks to avoid duplicates.
    if (isPublishing) return;
    isPublishing = true;
    void publish().finally(() => {
      isPublishing = false;
    });
  });
}
