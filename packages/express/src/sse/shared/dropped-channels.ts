import type { Channels } from "../events/channels.ts";
import type { Positions } from "../positions/positions.ts";

const MAX_BYTES = 4 * 1024 * 1024;
/** A map entry and the headers of its two strings. */
const CHANNEL_BYTES = 96;

/**
 * Remembers each channel's last message that has left the history. So a quiet page can resume in the history, although
 * other pages' messages have replaced all of it since its last heartbeat.
 */
export class DroppedChannels {
  /** Event ids, oldest first. */
  readonly #lastIds: Map<string, string> = new Map();
  readonly #maxBytes: number;
  #bytes = 0;
  /** Nothing is known of the messages up to this id. Undefined right after a gap. */
  #since: string | undefined;

  constructor(since: string, maxBytes: number = MAX_BYTES) {
    this.#since = since;
    this.#maxBytes = maxBytes;
  }

  add(id: string, channels: Channels, isGap: boolean): void {
    if (channels === undefined) this.#since = undefined;
    else if (!isGap) this.#since ??= id;
    if (channels === undefined || this.#since === id) {
      if (this.#bytes > 0) this.#lastIds.clear();
      this.#bytes = 0;
      return;
    }
    for (const name of channels) {
      this.#delete(name);
      this.#lastIds.set(name, id);
      this.#bytes += CHANNEL_BYTES + name.length + id.length;
    }
    if (this.#bytes > this.#maxBytes) this.#forgetOldest();
  }

  /** Whether a page has had every dropped message of its channels. */
  hasSeenAll(seen: Positions, channels: readonly string[]): boolean {
    const since = this.#since;
    return since !== undefined && channels.every((name) => seen.hasReached(this.#lastIds.get(name) ?? since));
  }

  #forgetOldest(): void {
    for (const [name, id] of this.#lastIds) {
      if (this.#bytes <= 0.9 * this.#maxBytes) return;
      this.#delete(name);
      this.#since = id;
    }
  }

  #delete(name: string): void {
    const id = this.#lastIds.get(name);
    if (id === undefined) return;
    this.#lastIds.delete(name);
    this.#bytes -= CHANNEL_BYTES + name.length + id.length;
  }
}
