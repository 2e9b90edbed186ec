import type { Alert } from "@pulsewire/messages";
import type { Message } from "@pulsewire/websocket";
import { element } from "./element.ts";
import { readValue } from "./read-value.ts";

/** Renders an alert as a list item. The gateway sends nothing of an invalid one, and logs the reason. */
export function createAlertCard(message?: Message<Alert>): HTMLLIElement {
  const invalid = { host: "Unknown", text: "Invalid alert", at: message?.publishTime ?? Date.now() };
  const { host, text, at } = (message && readValue(message)) ?? invalid;
  const copy = document.importNode(element("alert-card", HTMLTemplateElement).content, true);
  const texts = { host, text, time: new Date(at).toLocaleTimeString() };
  for (const [field, content] of Object.entries(texts)) {
    copy.querySelector(`[data-field="${field}"]`)?.replaceChildren(content);
  }
  return copy.querySelector("li") ?? document.createElement("li");
}
