import { deadAlertsTopic } from "@pulsewire/messages";
import type { PulsarWebSocketClient } from "@pulsewire/websocket";
import { createAlertCard } from "./alert-card.ts";
import { element } from "./element.ts";

const maxShown = 5;

/** Shows dead-lettered alerts, newest first. */
export async function showDeadLetters(client: PulsarWebSocketClient): Promise<void> {
  const list = element("dead-letters", HTMLUListElement);
  const reader = await client.createReader({ topic: deadAlertsTopic, startMessageId: "earliest" });
  for await (const message of reader) {
    list.prepend(createAlertCard(message));
    if (list.childElementCount > maxShown) list.lastElementChild?.remove();
  }
}
