import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { RawClient } from "../raw/raw-client.ts";
import { createProducer } from "../raw/raw-producer.ts";
import { eventually } from "../suite/eventually.ts";
import type { Cell, Round, TestMessage } from "./cell.ts";
import type { Server } from "./servers.ts";

/** Manages the cells' topics on one broker, over connections that no disruption affects. */
export class Cluster {
  readonly server: Server;
  /** The ledger of each message that was stored here, by partition and label. */
  readonly ledgers: Map<string, number> = new Map();
  readonly #namespace: string;
  readonly #cells: readonly Cell[];
  #raw: Promise<RawClient> | undefined;
  #client: PulsarClient | undefined;
  #fillers = 0;

  constructor(server: Server, namespace: string, cells: readonly Cell[]) {
    this.server = server;
    this.#namespace = namespace;
    this.#cells = cells;
  }

  get client(): PulsarClient {
    const { serviceUrl, tokenOf } = this.server;
    const authentication = tokenOf && new TokenAuthentication(tokenOf("admin"));
    this.#client ??= new PulsarClient({ serviceUrl, authentication, logger: { ...silentLogger } });
    return this.#client;
  }

  async createNamespace(): Promise<void> {
    const { namespaces } = this.server.admin;
    await namespaces.createNamespace(this.#namespace);
    await namespaces.setRetention(this.#namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  }

  /** The first message creates a plain topic. */
  async createTopics(): Promise<void> {
    await this.#forEachCell(async ({ topic, row: { partitionCount } }) => {
      if (partitionCount > 0) await this.server.admin.topics.createPartitionedTopic(topic, partitionCount);
    });
  }

  async deleteTopics(): Promise<void> {
    const { topics } = this.server.admin;
    await this.#forEachCell(({ topic, row }) =>
      topics[row.partitionCount > 0 ? "deletePartitionedTopic" : "delete"](topic, { force: true }),
    );
  }

  async unloadTopics(): Promise<void> {
    await this.#forEachCell(({ topic }) => this.server.admin.topics.unload(topic));
  }

  /** Stores the rounds for every cell. A round that another cluster has is copied with its publish times. */
  async store(...rounds: Round[]): Promise<void> {
    await this.#forEachCell(async (cell) => {
      for (const round of rounds) await this.send(await cell.messagesOf(round));
    });
  }

  async send(messages: readonly TestMessage[]): Promise<void> {
    await Promise.all(messages.map((message) => this.#sendOne(message)));
  }

  /** Uses up a ledger number, and returns it. */
  nextLedger(): Promise<number> {
    const partition = `persistent://${this.#namespace}/filler-${this.#fillers++}`;
    return this.#sendOne({ partition, label: "filler", key: "filler", properties: {} });
  }

  /** Makes every new ledger's number higher than `ledger`. */
  async passLedger(ledger: number): Promise<void> {
    const useUp = async (): Promise<void> => {
      for (let last = -1; last < ledger; ) last = await this.nextLedger();
    };
    await Promise.all(Array.from({ length: 8 }, useUp));
  }

  async restart(whileStopped?: () => Promise<void>): Promise<void> {
    await this.disconnect();
    await this.server.stop();
    await whileStopped?.();
    await this.server.start();
  }

  async deleteData(): Promise<void> {
    await rm(this.#folder("data"), { recursive: true });
  }

  async copyData(from: "data" | "backup", to: "data" | "backup"): Promise<void> {
    await rm(this.#folder(to), { recursive: true, force: true });
    await cp(this.#folder(from), this.#folder(to), { recursive: true });
  }

  async disconnect(): Promise<void> {
    const open = [await this.#raw, this.#client];
    this.#raw = undefined;
    this.#client = undefined;
    await Promise.all(open.map(async (each) => await each?.close()));
  }

  #folder(name: string): string {
    if (this.server.dir === undefined) throw new Error("the broker has no data folder of its own");
    return join(this.server.dir, name);
  }

  async #sendOne(message: TestMessage): Promise<number> {
    const { serviceUrl, tokenOf } = this.server;
    const { partition, label, key: partitionKey } = message;
    this.#raw ??= RawClient.connect(
      serviceUrl,
      tokenOf && { authMethodName: "token", authData: Buffer.from(tokenOf("admin")) },
    );
    const raw = await this.#raw;
    // A raw client does not retry while a topic is loading or closing.
    const producer = await eventually(() => createProducer(raw, partition));
    message.publishTime ??= Date.now();
    const properties = Object.entries(message.properties).map(([key, value]) => ({ key, value }));
    const metadata = { publishTime: message.publishTime, partitionKey, properties };
    const ledger = Number((await producer.sendForId(JSON.stringify({ label }), { metadata })).ledgerId);
    await producer.close();
    this.ledgers.set(`${partition} ${label}`, ledger);
    return ledger;
  }

  /** Takes a few cells at a time, so that other tests can still use a shared broker. */
  async #forEachCell(action: (cell: Cell) => Promise<void>): Promise<void> {
    const cells = this.#cells.values();
    const work = async (): Promise<void> => {
      for (const cell of cells) await action(cell);
    };
    await Promise.all(Array.from({ length: 8 }, work));
  }
}
