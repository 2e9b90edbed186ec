import type { Producer } from "@pulsewire/client";
import type { Database, Row } from "./database.ts";
import type { Dice } from "./dice.ts";
import { chooseChannels, type Settings } from "./settings.ts";

interface OutboxParts {
  readonly database: Database;
  readonly settings: Settings;
  readonly dice: Dice;
  readonly producer: Producer<Row>;
  /** Publishes without validation. */
  readonly rawProducer: Producer<Uint8Array>;
}

/** Changes the database at random. Each method commits at once, and resolves when its messages are stored. */
export class Outbox {
  readonly #parts: OutboxParts;
  readonly #sent: Promise<unknown>[] = [];
  #resumed: Promise<unknown> = Promise.resolve();

  constructor(parts: OutboxParts) {
    this.#parts = parts;
  }

  async change(count: number, paddingBytes = 0): Promise<void> {
    await Promise.all(Array.from({ length: count }, () => this.#changeOne("x".repeat(paddingBytes))));
  }

  async create(channels: readonly string[], padding = "", note?: string): Promise<void> {
    const { database, producer } = this.#parts;
    const key = this.#newKey(channels);
    await this.#publish(producer, key, database.write(key, padding, note));
  }

  /** Creates a row in `c1` that only the new definition accepts. */
  createNewer(): Promise<void> {
    return this.create(["c1"], "", "a longer note");
  }

  /** Publishes an invalid message in `c0`, which other pages must not notice. Without `ofKey`, it may name no channel. */
  async publishInvalid(): Promise<void> {
    const { database, settings, dice, rawProducer } = this.#parts;
    const key = this.#newKey(dice.oneIn(2) || settings.hasOfKey ? ["c0"] : []);
    const kind = dice.pick(["invalid", "corrupt"]);
    database.record(kind, key);
    await this.#publish(rawProducer, key, Buffer.from(kind === "corrupt" ? "{" : JSON.stringify({ key })));
  }

  /** Runs an action while no message is pending. An unload could otherwise store one twice. */
  async paused(action: () => Promise<void>): Promise<void> {
    this.#resumed = Promise.all(this.#sent).then(action);
    await this.#resumed;
  }

  async #changeOne(padding: string): Promise<void> {
    const { database, settings, dice, producer } = this.#parts;
    if (dice.below(40) >= database.rows.size) {
      return this.create(dice.oneIn(10) ? [] : chooseChannels(dice, settings), padding);
    }
    const key = dice.pick([...database.rows.keys()]);
    if (!dice.oneIn(8)) return this.#publish(producer, key, database.write(key, padding));
    // Without `ofKey`, the row stays, so that the run need not wait for a paced snapshot.
    if (settings.hasOfKey) database.delete(key);
    await this.#publish(producer, key, null);
  }

  async #publish<Value>(producer: Producer<Value>, key: string, value: Value | null): Promise<void> {
    const sent = this.#resumed.then(() => producer.send({ key, value }));
    this.#sent.push(sent);
    await sent;
  }

  #newKey(channels: readonly string[]): string {
    return `${channels.join("+")}/${this.#parts.database.version}`;
  }
}
