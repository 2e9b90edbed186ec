import type { Summary } from "@pulsewire/messages";
import { element } from "./element.ts";

/** Polls the gateway for the alerts worker's statistics. */
export function showSummary(): void {
  const paragraph = element("summary", HTMLParagraphElement);
  const show = async (): Promise<void> => {
    paragraph.textContent = await fetchSummary().catch(() => "No reply from the worker");
  };
  setInterval(() => void show(), 2000);
  void show();
}

async function fetchSummary(): Promise<string> {
  const response = await fetch("/api/summary");
  if (!response.ok) throw new Error(`status ${response.status}`);
  const { measurements, alerts } = (await response.json()) as Summary;
  const raised = `${alerts.toLocaleString()} ${alerts === 1 ? "alert" : "alerts"}`;
  return `The worker has checked ${measurements.toLocaleString()} measurements and raised ${raised}`;
}
