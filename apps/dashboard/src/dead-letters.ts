import { type Alert, deadAlertsTopic } from "@pulsewire/messages";
import { type PulsarWebSocketClient, Schema } from "@pulsewire/websocket";
import { createAlertCard } from "./alert-card.ts";
import { element } from "./element.ts";

const maxShown = 5;

/** Shows dead-lettered alerts, newest first. */
export async function showDeadLetters(client: PulsarWebSocketClient): Promise<void> {
  const list = element("dead-letters", HTMLUListElement);
  const reader = await client.createReader({
    topic: deadAlertsTopic,
    startMessageId: "earliest",
    schema: Schema.json<Alert>(),
  });
  for await (const message of reader) {
    list.prepend(createAlertCard(message));
    if (list.childElementCount > maxShown) list.lastElementChild?.remove();
  }
}
