import { type Alert, alertsTopic, deadAlertsTopic, onCall } from "@pulsewire/messages";
import type { Message, PulsarWebSocketClient } from "@pulsewire/websocket";
import { createAlertCard } from "./alert-card.ts";
import { element } from "./element.ts";

/** Redeliveries before an alert is dead-lettered. */
const maxRedeliverCount = 2;

/** Shows pending alerts to acknowledge or reject. Alerts are distributed across all open dashboards. */
export async function showOnCall(client: PulsarWebSocketClient): Promise<void> {
  const consumer = await client.subscribe({
    topic: alertsTopic,
    subscription: onCall,
    subscriptionType: "Shared",
    // Limits how many alerts are shown. The rest stay on the broker for other consumers.
    receiverQueueSize: 20,
    negativeAckRedeliveryDelayMs: 1000,
    deadLetterPolicy: { maxRedeliverCount, deadLetterTopic: deadAlertsTopic.name },
  });
  const list = element("on-call", HTMLUListElement);
  const result = element("on-call-result", HTMLParagraphElement);
  // After a disconnect the broker redelivers these messages, possibly to another consumer.
  consumer.on("stateChange", ({ state }) => {
    if (state === "reconnecting") list.replaceChildren();
  });

  const acknowledge = (message: Message<Alert>): string => {
    void consumer.acknowledge(message);
    return "Acknowledged.";
  };
  const reject = (message: Message<Alert>): string => {
    consumer.negativeAcknowledge(message);
    return message.redeliveryCount < maxRedeliverCount
      ? "Rejected. It will be redelivered."
      : "Rejected and dead-lettered.";
  };

  for await (const message of consumer) {
    // The card may already exist: unacknowledged messages are redelivered after a broker outage.
    document.getElementById(message.messageId)?.remove();
    const card = createAlertCard(message);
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
      });
      actions.append(button);
    }
    if (message.redeliveryCount > 0) actions.append(`${ordinals[message.redeliveryCount] ?? "last"} delivery`);
    card.append(actions);
    list.prepend(card);
  }
}

const ordinals = ["first", "second", "third"];

/** Removes a card and moves keyboard focus to the next one. */
function removeCard(card: HTMLLIElement): void {
  const next = card.nextElementSibling ?? card.previousElementSibling;
  card.remove();
  (next?.querySelector("button") ?? element("on-call-title", HTMLHeadingElement)).focus();
}
