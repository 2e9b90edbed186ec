import type { Measurement } from "@pulsewire/messages";
import type { PulsarWebSocketClient } from "@pulsewire/websocket";
import { readAlertTimes } from "./alert-times.ts";
import { Charts } from "./charts.ts";
import { element } from "./element.ts";
import { readTelemetry } from "./read-telemetry.ts";
import { showStatus } from "./status.ts";
import { Timeline } from "./timeline.ts";
import { live, liveMs, replay, type View } from "./view.ts";

/** After this long without a measurement, the broker or the agent is probably down. */
const silenceMs = 4000;

/** Shows live telemetry, or replays it from a time the user picks. */
export async function showTelemetry(client: PulsarWebSocketClient): Promise<void> {
  const charts = new Charts(element("charts", HTMLDivElement));
  const hostPicker = element("host", HTMLSelectElement);
  const goLive = element("go-live", HTMLButtonElement);
  const replayFrom = element("replay-from", HTMLInputElement);
  const timelines = new Map<string, Timeline>();
  const alertTimes = new Set<number>();
  let view: View = live;
  let latest = 0;
  let reading = new AbortController();

  const onMeasurement = (measurement: Measurement): void => {
    const { host, at } = measurement;
    let timeline = timelines.get(host);
    if (timeline === undefined) {
      timeline = new Timeline();
      timelines.set(host, timeline);
      if (![...hostPicker.options].some(({ value }) => value === host)) hostPicker.add(new Option(host));
    }
    timeline.add(measurement);
    // A host whose clock is ahead must not hide an outage.
    latest = Math.max(latest, Math.min(at, Date.now()));
  };

  const read = async (from: number, next: View): Promise<void> => {
    reading.abort();
    reading = new AbortController();
    const { signal } = reading;
    timelines.clear();
    alertTimes.clear();
    view = next;
    goLive.hidden = next === live;
    readAlertTimes(from, (at) => alertTimes.add(at), signal);
    await readTelemetry(client, from, onMeasurement, signal);
  };

  const draw = (): void => {
    const now = Date.now();
    const timeline = timelines.get(hostPicker.value) ?? new Timeline();
    const range = view(now, timeline.first);
    timeline.pruneBefore(range.from);
    charts.draw(timeline, range, alertTimes);
    const isSilent = now - latest > silenceMs;
    showStatus(isSilent ? "waiting" : range.until < range.to ? "replaying" : "live");
  };

  replayFrom.value = toLocalText(Date.now() - 15 * 60_000);
  const startReplay = element("start-replay", HTMLButtonElement);
  // Runs before the browser validates the form.
  startReplay.addEventListener("click", () => {
    replayFrom.max = toLocalText(Date.now());
  });
  element("replay", HTMLFormElement).addEventListener("submit", (event) => {
    event.preventDefault();
    const from = new Date(replayFrom.value).getTime();
    void read(from, replay(from, Date.now()));
  });
  goLive.addEventListener("click", () => {
    void read(Date.now() - liveMs, live);
    // The focused button is now hidden. Move focus so that keyboard users keep their place.
    startReplay.focus();
  });
  setInterval(draw, 200);
  await read(Date.now() - liveMs, live);
}

/** Formats a time in the user's time zone for a `datetime-local` input. */
function toLocalText(time: number): string {
  const offsetMs = new Date(time).getTimezoneOffset() * 60_000;
  return new Date(time - offsetMs).toISOString().slice(0, 19);
}
