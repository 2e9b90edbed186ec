import type { CallOptions, Consumer, ConsumerOptions, ProducerOptions, ReaderOptions } from "@pulsewire/client";
import type { OperatorLog } from "@pulsewire/client/internal";
import type { GatewayClient } from "../clients/gateway-client.ts";
import { ClientFaults } from "./client-faults.ts";
import { RetryWatch } from "./retry-watch.ts";

/** A client that prints the operator's faults of everything it opens. */
export interface WatchedClient {
  readonly client: GatewayClient;
  readonly faults: ClientFaults;
}

type Kind = "producer" | "consumer" | "reader";

/** A test double may have no events. */
type Attachment = Pick<Consumer<unknown>, "topic"> & Partial<Pick<Consumer<unknown>, "on" | "topics">>;

interface AttachOptions {
  readonly topic?: unknown;
  readonly topics?: readonly unknown[] | undefined;
  readonly cryptoKeyReader?: unknown;
}

interface Watch {
  readonly client: GatewayClient;
  readonly faults: ClientFaults;
  readonly retries: RetryWatch;
}

/** Wraps each client once, because readers share a feed only if they have the same client. */
export class WatchedClients {
  readonly #log: OperatorLog;
  readonly #retries: RetryWatch = new RetryWatch();
  readonly #watched: WeakMap<GatewayClient, WatchedClient> = new WeakMap();

  constructor(log: OperatorLog) {
    this.#log = log;
  }

  of(client: GatewayClient, hasOwnCredentials: boolean): WatchedClient {
    let watched = this.#watched.get(client);
    if (watched === undefined) {
      const faults = new ClientFaults(this.#log, hasOwnCredentials);
      watched = { client: wrap({ client, faults, retries: this.#retries }), faults };
      this.#watched.set(client, watched);
    }
    return watched;
  }
}

function wrap(watch: Watch): GatewayClient {
  const { client } = watch;
  return {
    createProducer: (options: ProducerOptions, call?: CallOptions) =>
      open(watch, "producer", options, client.createProducer(options, call)),
    subscribe: (options: ConsumerOptions<unknown>, call?: CallOptions) =>
      open(watch, "consumer", options, client.subscribe(options, call)),
    createReader: (options: ReaderOptions, call?: CallOptions) =>
      open(watch, "reader", options, client.createReader(options, call)),
    close: (options) => client.close(options),
  } as GatewayClient;
}

async function open<T>(watch: Watch, kind: Kind, options: AttachOptions, opening: Promise<T>): Promise<T> {
  const { client, faults, retries } = watch;
  const action = `open a ${kind}`;
  // The caller may give up before the client does, and then gets no reason.
  retries.add(options, {
    client,
    topics: () => (options.topics ?? [options.topic]).filter((topic) => typeof topic === "string"),
    onRefusal: (error) => faults.onInterrupted(action, error),
  });
  try {
    const opened = await opening;
    listen(watch, kind, opened as Attachment, options.cryptoKeyReader !== undefined);
    return opened;
  } catch (error) {
    faults.onRequestFailed(action, error);
    throw error;
  } finally {
    retries.delete(options);
  }
}

function listen(watch: Watch, kind: Kind, attachment: Attachment, hasKeys: boolean): void {
  attachment.on?.("stateChange", ({ state, error }) => {
    const onRefusal = (refusal: unknown): boolean => watch.faults.onInterrupted(`keep a ${kind} connected`, refusal);
    if (onRefusal(error) || state !== "reconnecting") watch.retries.delete(attachment);
    else watch.retries.add(attachment, { client: watch.client, topics: () => topicsOf(attachment), onRefusal });
  });
  if (kind === "producer") return;
  // The topics of a pattern come and go.
  attachment.on?.("topicFailed", ({ error }) => watch.faults.onRequestFailed("subscribe to a topic", error));
  // Without keys, an encrypted message is for the caller to decrypt.
  if (hasKeys) attachment.on?.("unreadableMessage", ({ error }) => watch.faults.onInterrupted("read a message", error));
}

function topicsOf({ topic, topics }: Attachment): Iterable<string> {
  return topics?.keys() ?? [topic];
}
