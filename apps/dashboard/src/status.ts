import type { SessionState } from "@pulsewire/websocket";
import { element, showText } from "./element.ts";

interface Source {
  readonly state: SessionState;
}

const states = { live: "Live", replaying: "Replaying", waiting: "Waiting for data", disconnected: "Disconnected" };
const sources: Source[] = [];

/** Makes the header say "Disconnected" while this consumer or reader is. */
export function watchConnection(source: Source): void {
  sources.push(source);
}

/** Shows the state of the charts in the header, unless the page is disconnected. */
export function showStatus(charts: "live" | "replaying" | "waiting"): void {
  const state = sources.every((source) => source.state === "ready") ? charts : "disconnected";
  const status = element("status", HTMLParagraphElement);
  status.dataset["state"] = state;
  showText(status, states[state]);
}
