import { type Alert, alertsTopic, deadAlertsTopic, maxRedeliverCount, onCall } from "@pulsewire/messages";
import type { Message, PulsarWebSocketClient } from "@pulsewire/websocket";
import { readAlert, renderCard } from "./card.ts";
import { guardClicks } from "./click-guard.ts";
import { element, showText } from "./element.ts";
import { watchConnection } from "./status.ts";

const maxShown = 20;

/** Shows pending alerts to acknowledge or reject. Alerts are distributed across all open dashboards. */
export async function showOnCall(client: PulsarWebSocketClient): Promise<void> {
  const consumer = await client.subscribe({
    topic: alertsTopic,
    subscription: onCall,
    subscriptionType: "Shared",
    // Delivery stops at this many unacknowledged messages.
    receiverQueueSize: maxShown,
    negativeAckRedeliveryDelayMs: 1000,
    deadLetterPolicy: { maxRedeliverCount, deadLetterTopic: deadAlertsTopic.name },
  });
  const list = element("on-call", HTMLUListElement);
  const note = element("on-call-note", HTMLParagraphElement);
  const result = element("on-call-result", HTMLParagraphElement);
  const pauseClicks = guardClicks(list);
  const onListChange = (): void => {
    pauseClicks();
    const isConnected = consumer.state === "ready";
    showText(note, isConnected ? describeList(list.childElementCount) : "Disconnected. Alerts may be pending.");
  };

  onListChange();
  watchConnection(consumer);
  consumer.on("stateChange", ({ state }) => {
    // After a disconnect the broker redelivers these messages, possibly to another consumer.
    if (state !== "ready") list.replaceChildren();
    result.textContent = "";
    onListChange();
  });

  const acknowledge = (message: Message<Alert>): string => {
    void consumer.acknowledge(message);
    return "Acknowledged.";
  };
  const reject = (message: Message<Alert>): string => {
    consumer.negativeAcknowledge(message);
    return message.redeliveryCount < maxRedeliverCount
      ? "Rejected. It will be redelivered."
      : "Rejected. It will be dead-lettered.";
  };

  for await (const message of consumer) {
    // The card may already exist: unacknowledged messages are redelivered after a broker outage.
    document.getElementById(message.messageId)?.remove();
    const card = renderCard(readAlert(message));
    card.id = message.messageId;
    const actions = document.createElement("p");
    actions.className = "actions";
    for (const [name, act] of Object.entries({ Acknowledge: acknowledge, Reject: reject })) {
      const button = document.createElement("button");
      button.type = "button";
      button.textContent = name;
      button.addEventListener("click", () => {
        result.textContent = act(message);
        removeCard(card);
        onListChange();
      });
      actions.append(button);
    }
    if (message.redeliveryCount > 0) actions.append(`${ordinals[message.redeliveryCount] ?? "last"} delivery`);
    card.append(actions);
    list.prepend(card);
    onListChange();
  }
}

const ordinals = ["first", "second", "third"];

function describeList(count: number): string {
  if (count === 0) return "Nothing to do on this page.";
  if (count >= maxShown) return `Showing ${count} alerts, the limit of a page. More may be pending.`;
  return `${count} ${count === 1 ? "alert" : "alerts"} on this page.`;
}

/** Removes a card and moves keyboard focus to the next one. */
function removeCard(card: HTMLLIElement): void {
  const next = card.nextElementSibling ?? card.previousElementSibling;
  card.remove();
  (next?.querySelector("button") ?? element("on-call-title", HTMLHeadingElement)).focus();
}
