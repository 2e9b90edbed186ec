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

  /** Returns the outcome, as a sentence for the user. */
  const publish = async (): Promise<string> => {
    const typed = text.value;
    const alert = { host: host.value.trim(), text: typed.trim(), at: Date.now() };
    try {
      // A failed producer never recovers, so replace it.
      if (producer === undefined || producer.state === "failed") {
        producer = await client.createProducer({ topic: alertsTopic });
      }
    } catch (error) {
      return `Not published: ${(error as Error).message}`;
    }
    try {
      const messageId = await producer.send({ value: alert, eventTime: alert.at });
      if (text.value === typed) text.value = "";
      return `Published as ${messageId}.`;
    } catch (error) {
      // Only the receipt may have been lost.
      return `Not confirmed. The alert may have been published: ${(error as Error).message}`;
    }
  };
  element("report", HTMLFormElement).addEventListener("submit", (event) => {
    event.preventDefault();
    // A send stays pending while the broker is down. Ignore further clicks to avoid duplicates.
    if (isPublishing) return;
    isPublishing = true;
    result.textContent = "Publishing";
    void publish().then((outcome) => {
      result.textContent = outcome;
      isPublishing = false;
    });
  });
}
