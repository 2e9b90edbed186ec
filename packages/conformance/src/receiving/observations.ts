import type { Logger } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";

/** Everything that one part has shown to its application and its operator. */
export class Observations {
  /** The label of each message, in order of arrival. */
  readonly labels: string[] = [];
  /** A page's gap codes, and `snapshot` for each snapshot. */
  readonly gaps: string[] = [];
  readonly printed: string[] = [];
  /** The errors that ended the part or one of its requests. */
  readonly failures: string[] = [];
  /** The topic of each `historyChange` event, if the part has that event. */
  historyChanges: string[] | undefined;
  readonly #listeners = new Set<() => void>();

  /** Takes a message's value, as JSON text or parsed. */
  readonly onValue = (value: unknown): void => {
    const parsed: unknown = typeof value === "string" ? JSON.parse(value) : value;
    this.#add(this.labels, (parsed as { readonly label: string }).label);
  };

  readonly onGap = ({ code }: { readonly code: string }): void => this.#add(this.gaps, code);
  readonly onPrint = (line: string): void => this.#add(this.printed, line);
  readonly onFailure = (error: unknown): void => this.#add(this.failures, String(error));

  /** Keeps only the lines that an application without a logger would print. */
  readonly #log: Logger["warn"] = (text, { code } = {}) => {
    if (typeof code === "string" && code.startsWith("PULSEWIRE_")) this.onPrint(`${code} ${text}`);
  };

  readonly logger: Logger = { ...silentLogger, warn: this.#log, error: this.#log };

  watchHistory(source: HistorySource): void {
    const topics: string[] = [];
    this.historyChanges = topics;
    source.on("historyChange", ({ topic }) => this.#add(topics, topic));
  }

  /** Resolves with true once the condition holds, or with false after the timeout. */
  until(condition: () => boolean, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#listeners.delete(check);
        resolve(condition());
      };
      const check = (): void => {
        if (condition()) finish();
      };
      const timer = setTimeout(finish, Math.max(timeoutMs, 0));
      this.#listeners.add(check);
      check();
    });
  }

  #add(list: string[], item: string): void {
    list.push(item);
    for (const listener of this.#listeners) listener();
  }
}

interface HistorySource {
  on(event: "historyChange", listener: (change: { readonly topic: string }) => void): unknown;
}
