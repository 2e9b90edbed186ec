import { deadAlertsTopic } from "@pulsewire/messages";
import type { PulsarWebSocketClient } from "@pulsewire/websocket";
import { createAlertCard } from "./alert-card.ts";
import { element } from "./element.ts";

const maxShown = 5;

/** Shows dead-lettered alerts, newest first. */
export async function showDeadLetters(client: PulsarWebSocketClient): Promise<void> {
  const list = element("dead-letters", HTMLUListElement);
  const reader = await client.createReader({ topic: deadAlertsTopic, startMessageId: "earliest" });
  const show = (card: HTMLLIElement): void => {
    list.prepend(card);
    if (list.childElementCount > maxShown) list.lastElementChild?.remove();
  };
  reader.on("gap", ({ code }) => {
    if (code === "INVALID_VALUE") show(createAlertCard());
  });
  for await (const message of reader) show(createAlertCard(message));
}
