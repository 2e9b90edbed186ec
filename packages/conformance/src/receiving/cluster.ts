import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { RawClient } from "../raw/raw-client.ts";
import { createProducer, type RawProducer } from "../raw/raw-producer.ts";
import { eventually } from "../suite/eventually.ts";
import type { Cell, Round, TestMessage } from "./cell.ts";
import { ENTRIES_PER_LEDGER, type Server } from "./servers.ts";

const producerName = "publisher";
let lastSequenceId = 0;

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
    const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
    await namespaces.setRetention(this.#namespace, retention);
    // For temporary reply topics. Only a broker that no other test uses has a `dir`.
    if (this.server.dir !== undefined) await namespaces.setRetention("public/default", retention);
  }

  /** The first message creates a plain topic. */
  async createTopic({ topic, row: { partitionCount, part } }: Cell): Promise<void> {
    if (partitionCount > 0) await this.server.admin.topics.createPartitionedTopic(topic, partitionCount);
    else if (part.hasEmptyTopic) await this.server.admin.topics.createNonPartitionedTopic(topic);
  }

  async createTopics(): Promise<void> {
    await this.#forEachCell((cell) => this.createTopic(cell));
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
      const messages: TestMessage[] = [];
      for (const round of rounds) messages.push(...(await cell.messagesOf(round)));
      await this.send(messages);
    });
  }

  async send(messages: readonly TestMessage[]): Promise<void> {
    const sendTo = async (partition: string): Promise<void> => {
      const producer = await this.#createProducer(partition);
      for (const message of messages) if (message.partition === partition) await this.#sendOne(producer, message);
      await producer.close();
    };
    await Promise.all(Array.from(new Set(messages.map(({ partition }) => partition)), sendTo));
  }

  /** Uses up a ledger number, and returns it. */
  nextLedger(): Promise<number> {
    return this.#fillLedgers(0);
  }

  /** Makes every new ledger's number higher than `ledger`. */
  async passLedger(ledger: number): Promise<void> {
    await Promise.all(Array.from({ length: 8 }, () => this.#fillLedgers(ledger)));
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

  async #createProducer(topic: string): Promise<RawProducer> {
    const { serviceUrl, tokenOf } = this.server;
    const credentials = tokenOf && { authMethodName: "token", authData: Buffer.from(tokenOf("admin")) };
    this.#raw ??= RawClient.connect(serviceUrl, credentials);
    const raw = await this.#raw;
    // A raw client does not retry while a topic is loading or closing.
    return await eventually(() => createProducer(raw, topic, { producerName }));
  }

  async #sendOne(producer: RawProducer, message: TestMessage): Promise<void> {
    const { partition, label, key: partitionKey } = message;
    message.sequenceId ??= ++lastSequenceId;
    message.publishTime ??= Date.now();
    const properties = Object.entries(message.properties).map(([key, value]) => ({ key, value }));
    const metadata = { publishTime: message.publishTime, partitionKey, properties };
    const send = { sequenceId: message.sequenceId };
    const { ledgerId } = await producer.sendForId(JSON.stringify({ label }), { metadata, send });
    this.ledgers.set(`${partition} ${label}`, Number(ledgerId));
  }

  /** Writes to a new topic until it has reached that ledger, and returns its last one. */
  async #fillLedgers(until: number): Promise<number> {
    const producer = await this.#createProducer(`persistent://${this.#namespace}/filler-${this.#fillers++}`);
    let ledger = -1;
    while (ledger < until) {
      const ids = await Promise.all(Array.from({ length: ENTRIES_PER_LEDGER }, () => producer.sendForId("filler")));
      ledger = Number(ids.at(-1)?.ledgerId);
    }
    await producer.close();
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
