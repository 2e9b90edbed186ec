import type { CallOptions, Consumer, ConsumerOptions, ProducerOptions, ReaderOptions } from "@pulsewire/client";
import { forwardRegion, type OperatorLog, onRetriedRefusal, unmonitored } from "@pulsewire/client/internal";
import type { GatewayClient } from "../clients/gateway-client.ts";
import { ClientFaults } from "./client-faults.ts";

/** A client that prints the operator's faults of everything it opens. */
export interface WatchedClient {
  readonly client: GatewayClient;
  readonly faults: ClientFaults;
}

type Kind = "producer" | "consumer" | "reader";

/** A test double may have no events. */
type Attachment = Partial<Pick<Consumer<unknown>, "on">>;

/** Wraps each client once, because readers share a feed only if they have the same client. */
export class WatchedClients {
  readonly #log: OperatorLog;
  readonly #watched: WeakMap<GatewayClient, WatchedClient & { readonly stop: () => void }> = new WeakMap();

  constructor(log: OperatorLog) {
    this.#log = log;
  }

  of(client: GatewayClient, hasOwnCredentials: boolean): WatchedClient {
    let watched = this.#watched.get(client);
    if (watched === undefined) {
      const faults = new ClientFaults(this.#log, hasOwnCredentials);
      // No event or rejection reports a refusal that the client keeps retrying, such as a revoked grant.
      const stop = onRetriedRefusal(client, (topic, error, isRepeat) => {
        if (!isRepeat) faults.onInterrupted(`attach to ${topic}`, error);
        // Only the gateway knows whose credentials the client has.
        return true;
      });
      watched = { client: wrap(client, faults), faults, stop };
      this.#watched.set(client, watched);
    }
    return { client: watched.client, faults: watched.faults };
  }

  /** Call for a client that outlives the gateway. */
  release(client: GatewayClient): void {
    this.#watched.get(client)?.stop();
  }
}

function wrap(client: GatewayClient, faults: ClientFaults): GatewayClient {
  const getPartitions = client.getPartitionsForTopic?.bind(client);
  return {
    getPartitionsForTopic:
      getPartitions &&
      ((topic, call) =>
        getPartitions(topic, call).catch((error: unknown) => {
          faults.onRequestFailed("look up a topic's partitions", error);
          throw error;
        })),
    ...forwardRegion(client),
    createProducer: (options: ProducerOptions, call?: CallOptions) =>
      watch(client.createProducer(options, call), "producer", faults, false),
    subscribe: (options: ConsumerOptions<unknown>, call?: CallOptions) =>
      watch(client.subscribe(options, call), "consumer", faults, options.cryptoKeyReader !== undefined),
    createReader: (options: ReaderOptions, call?: CallOptions) =>
      watch(client.createReader(options, call), "reader", faults, options.cryptoKeyReader !== undefined),
    close: (options) => client.close(options),
  } as GatewayClient;
}

/** @param decrypts false if an encrypted message is for the caller to decrypt */
async function watch<T>(opening: Promise<T>, kind: Kind, faults: ClientFaults, decrypts: boolean): Promise<T> {
  try {
    // One page must not take the application out of service.
    const opened = unmonitored(await opening);
    listen(opened as Attachment, kind, faults, decrypts);
    return opened;
  } catch (error) {
    faults.onRequestFailed(`open a ${kind}`, error);
    throw error;
  }
}

function listen(attachment: Attachment, kind: Kind, faults: ClientFaults, decrypts: boolean): void {
  attachment.on?.("stateChange", ({ error }) => faults.onInterrupted(`keep a ${kind} connected`, error));
  if (kind === "producer") return;
  // The topics of a pattern come and go.
  attachment.on?.("topicFailed", ({ error }) => faults.onRequestFailed("subscribe to a topic", error));
  if (decrypts) attachment.on?.("unreadableMessage", ({ error }) => faults.onInterrupted("read a message", error));
}
