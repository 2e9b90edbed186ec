import { followEvents } from "@pulsewire/websocket/events";
import { tasks } from "../services/regions/definitions.ts";

/** The state of a live page. Each task changes once, so no later event can hide a missed one. */
export class Page {
  /** The tasks on the page, with the time at which each appeared. */
  shown: Map<string, number> = new Map();
  snapshots = 0;
  error: unknown;
  readonly #url: string;
  #closing = new AbortController();
  #lastEventId: string | undefined;

  constructor(url: string) {
    this.#url = url;
  }

  /** Connects, or resumes after `hide`. */
  show(): void {
    this.#closing = new AbortController();
    followEvents(this.#url, {
      topic: tasks,
      lastEventId: this.#lastEventId,
      signal: this.#closing.signal,
      onSnapshot: (values) => {
        this.snapshots += 1;
        this.shown = new Map(values.map(({ key }) => [key, this.shown.get(key) ?? Date.now()]));
      },
      onMessage: ({ id, value }) => {
        this.#lastEventId = id;
        if (value && !this.shown.has(value.key)) this.shown.set(value.key, Date.now());
      },
    }).catch((error: unknown) => {
      this.error = error;
    });
  }

  hide(): void {
    this.#closing.abort();
  }
}
