import { deadAlertsTopic, deadTelemetryTopic, maxRedeliverCount } from "@pulsewire/messages";
import type { Message, PulsarWebSocketClient, Reader } from "@pulsewire/websocket";
import { type Card, invalidAlert, readAlert, renderCard } from "./card.ts";
import { element, showText } from "./element.ts";
import { watchConnection } from "./status.ts";

const maxShown = 5;

/** A negative acknowledgement carries no reason, but it is the only way to the dead letter topic of the alerts. */
const rejected = `Rejected ${maxRedeliverCount + 1} times.`;

/** Shows the newest dead letters of both topics. Readers acknowledge nothing, so the messages stay for a replay. */
export async function showDeadLetters(client: PulsarWebSocketClient): Promise<void> {
  const readers = await Promise.all([
    client.createReader({ topic: deadAlertsTopic, startMessageId: "earliest" }),
    client.createReader({ topic: deadTelemetryTopic, startMessageId: "earliest" }),
  ]);
  const [alerts, measurements] = readers;
  const list = element("dead-letters", HTMLUListElement);
  const note = element("dead-letters-note", HTMLParagraphElement);
  let total = 0;

  const showNote = (): void => {
    const isConnected = readers.every(({ state }) => state === "ready");
    showText(note, isConnected ? describeList(total) : "Disconnected. This list may be out of date.");
  };
  // Each reader has its own order, so a card goes before the first older one.
  const show = (card: Card): void => {
    const { at = Date.now() } = card;
    const item = renderCard(card);
    item.dataset["time"] = String(at);
    const older = [...list.querySelectorAll("li")].find(({ dataset }) => Number(dataset["time"]) <= at);
    list.insertBefore(item, older ?? null);
    if (list.childElementCount > maxShown) list.lastElementChild?.remove();
    total += 1;
    showNote();
  };
  const follow = async <T>(reader: Reader<T>, toCard: (message: Message<T>) => Card): Promise<void> => {
    watchConnection(reader);
    reader.on("stateChange", showNote);
    for await (const message of reader) show({ ...toCard(message), at: message.publishTime });
  };

  showNote();
  alerts.on("gap", ({ code }) => {
    if (code === "INVALID_VALUE") show({ ...invalidAlert, cause: rejected });
  });
  await Promise.all([
    follow(alerts, (message) => ({ ...readAlert(message), cause: rejected })),
    follow(measurements, readMeasurement),
  ]);
}

/** The payload can be any bytes. The worker has recorded its error in a property. */
function readMeasurement({ data, properties }: Message<unknown>): Card {
  const text = new TextDecoder().decode(data.subarray(0, 100)) + (data.length > 100 ? "…" : "");
  return { host: "Measurement", text, cause: properties["pw-reason"] ?? "No cause was recorded." };
}

function describeList(total: number): string {
  if (total === 0) return "None.";
  if (total > maxShown) return `Showing the newest ${maxShown} of ${total}.`;
  return total === 1 ? "1 dead letter." : `${total} dead letters.`;
}
