import type { Alert } from "@pulsewire/messages";
import type { Message } from "@pulsewire/websocket";
import { element } from "./element.ts";
import { readValue } from "./read-value.ts";

/** Renders an alert as a list item. Shows the raw payload if it is invalid. */
export function createAlertCard(message: Message<Alert>): HTMLLIElement {
  const raw = { host: "Unknown", text: new TextDecoder().decode(message.data), at: message.publishTime };
  const { host, text, at } = readValue(message) ?? raw;
  const copy = document.importNode(element("alert-card", HTMLTemplateElement).content, true);
  const texts = { host, text, time: new Date(at).toLocaleTimeString() };
  for (const [field, content] of Object.entries(texts)) {
    copy.querySelector(`[data-field="${field}"]`)?.replaceChildren(content);
  }
  return copy.querySelector("li") ?? document.createElement("li");
}
