import type { Alert } from "@pulsewire/messages";
import type { Message } from "@pulsewire/websocket";
import { element } from "./element.ts";
import { readValue } from "./read-value.ts";

export interface Card {
  readonly host: string;
  readonly text: string;
  /** Epoch milliseconds. */
  readonly at?: number;
  /** Why the message was dead-lettered. */
  readonly cause?: string;
}

/** The gateway sends nothing of an invalid alert, and logs the reason. */
export const invalidAlert: Card = { host: "Unknown", text: "Invalid alert" };

export function readAlert(message: Message<Alert>): Card {
  return readValue(message) ?? { ...invalidAlert, at: message.publishTime };
}

/** Renders a card as a list item. Its strings are inserted as text, never as HTML. */
export function renderCard({ host, text, at, cause = "" }: Card): HTMLLIElement {
  const copy = document.importNode(element("card", HTMLTemplateElement).content, true);
  const time = at === undefined ? "" : new Date(at).toLocaleTimeString();
  for (const [field, content] of Object.entries({ host, text, time, cause })) {
    copy.querySelector(`[data-field="${field}"]`)?.replaceChildren(content);
  }
  return copy.querySelector("li") ?? document.createElement("li");
}
