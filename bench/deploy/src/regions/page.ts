import { followEvents } from "@pulsewire/websocket/events";
import { tasks } from "../services/regions/definitions.ts";

/** The state of a live page. Each task changes once, so no later event can hide a missed one. */
export class Page {
  /** The tasks on the page, with the time at which each appeared. */
  shown: Map<string, number> = new Map();
  snapshots = 0;
  error: unknown;
  readonly #closing = new AbortController();

  constructor(url: string, pauseWhenHidden: boolean) {
    followEvents(url, {
      topic: tasks,
      pauseWhenHidden,
      signal: this.#closing.signal,
      onSnapshot: (values) => {
        this.snapshots += 1;
        this.shown = new Map(values.map(({ key }) => [key, this.shown.get(key) ?? Date.now()]));
      },
      onMessage: ({ value }) => {
        if (value && !this.shown.has(value.key)) this.shown.set(value.key, Date.now());
      },
    }).catch((error: unknown) => {
      this.error = error;
    });
  }

  close(): void {
    this.#closing.abort();
  }
}
