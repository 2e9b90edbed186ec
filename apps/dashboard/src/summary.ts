import type { Summary } from "@pulsewire/messages";
import { element } from "./element.ts";

/** Polls the gateway for the alerts worker's statistics. */
export function showSummary(): void {
  const paragraph = element("summary", HTMLParagraphElement);
  const show = async (): Promise<void> => {
    const response = await fetch("/api/summary");
    if (!response.ok) return;
    const { measurements, alerts } = (await response.json()) as Summary;
    const raised = `${alerts.toLocaleString()} ${alerts === 1 ? "alert" : "alerts"}`;
    paragraph.textContent = `The worker has checked ${measurements.toLocaleString()} measurements and raised ${raised}`;
  };
  // Ignore failures: the next poll retries.
  const tryToShow = (): void => void show().catch(() => undefined);
  setInterval(tryToShow, 2000);
  tryToShow();
}
