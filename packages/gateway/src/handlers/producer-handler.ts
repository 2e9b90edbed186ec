import type { Producer, ProducerMessage, ValueEncryption } from "@pulsewire/client";
import { groupOrderingKey, keyGroupsOn, type MemoryAccount } from "@pulsewire/client/internal";
import type { DefinitionParts } from "@pulsewire/protocol/internal";
import { KEY_GROUPS_REPLY } from "@pulsewire/protocol/internal";
import { formatReceipt, formatSendError, type Publish, parsePublish } from "@pulsewire/protocol/websocket";
import type { ClientFaults } from "../faults/client-faults.ts";
import type { Peer } from "../peer/peer.ts";
import type { SessionStatistics } from "../statistics/session-statistics.ts";
import { confirmsProbe } from "../topics/defined-producer.ts";
import { definedPublish } from "../topics/defined-publish.ts";
import { withoutReservedProperties } from "../topics/reserved-fields.ts";
import { readEncryption, type WrappedKeys } from "./client-encryption.ts";
import { definitionMismatchText, javaExceptionText, sendFailureText } from "./java-exception.ts";
import type { SessionHandler } from "./session-handler.ts";

/** The promises, callbacks and queue entries of one pending publish. */
const PUBLISH_BYTES = 1024;
/** The objects of one property or replication cluster. */
const FIELD_BYTES = 128;

export interface ProducerHandlerOptions {
  readonly producer: Producer<Uint8Array>;
  /** Reading pauses when publishes awaiting a reply exceed its share. */
  readonly account: MemoryAccount;
  /** Set for client-side encryption. Payloads are then forwarded unchanged. */
  readonly wrappedKeys: WrappedKeys | undefined;
  /** Validates each publish. */
  readonly definition: DefinitionParts | undefined;
  /** Whether the broker checks the caller's own credentials. Otherwise the caller cannot set reserved properties. */
  readonly isForwarded: boolean;
  /** The sequence id before the first publish, if the client chose it. */
  readonly initialSequenceId: bigint | undefined;
  /** Aborted to close without waiting for pending messages. */
  readonly forceClose: AbortSignal;
  readonly faults: ClientFaults;
}

/**
 * Publishes the client's messages and replies once to each. A partition's replies are in publish order, except that
 * immediate failures are reported right away.
 */
export class ProducerHandler implements SessionHandler {
  readonly kind = "producer";
  readonly #producer: Producer<Uint8Array>;
  readonly #account: MemoryAccount;
  readonly #wrappedKeys: WrappedKeys | undefined;
  readonly #definition: DefinitionParts | undefined;
  readonly #isForwarded: boolean;
  readonly #keyGroups: number;
  readonly #forceClose: AbortSignal;
  readonly #faults: ClientFaults;
  #peer: Peer | undefined;
  /** Used only with a definition. Otherwise the producer numbers the messages. */
  #lastSequenceId: bigint | undefined;
  #published = 0;
  #pendingMessages = 0;
  #pendingBytes = 0;
  #isPaused = false;
  #isStopped = false;
  readonly #onSettled: (() => void)[] = [];

  constructor(options: ProducerHandlerOptions) {
    const { producer, account, wrappedKeys, definition, isForwarded, initialSequenceId, forceClose, faults } = options;
    this.#producer = producer;
    this.#account = account;
    this.#wrappedKeys = wrappedKeys;
    this.#definition = definition;
    this.#isForwarded = isForwarded;
    this.#keyGroups = keyGroupsOn(producer.topic, definition);
    this.#lastSequenceId = initialSequenceId;
    this.#forceClose = forceClose;
    this.#faults = faults;
  }

  get topic(): string {
    return this.#producer.topic;
  }

  open(peer: Peer): void {
    this.#peer = peer;
    this.#producer.on("stateChange", ({ state, error }) => {
      // Like Pulsar's WebSocket service, report a terminated topic on each publish instead of closing.
      if (state === "failed" && error?.code !== "TOPIC_TERMINATED") peer.end(1011, javaExceptionText(error));
    });
  }

  onText(text: string): void {
    const peer = this.#peer;
    if (peer === undefined || this.#isStopped) return;
    const publish = parsePublish(text);
    switch (publish.kind) {
      case "publish":
        if (this.#definition === undefined) this.#publish(peer, publish, heldBytesOf(publish, text));
        else this.#publishDefined(peer, publish, text, this.#definition);
        return;
      case "refused":
        if (confirmsProbe(this.topic, this.#definition, publish.context)) peer.send(KEY_GROUPS_REPLY);
        else peer.send(formatSendError(publish.code, publish.reason, publish.context));
        return;
      case "fatal":
        peer.end(1011, publish.reason);
        return;
    }
  }

  settled(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#pendingMessages === 0) resolve();
      else this.#onSettled.push(resolve);
    });
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.settled();
  }

  statistics(): SessionStatistics {
    return { numberOfMsgPublished: this.#published };
  }

  async close(): Promise<void> {
    // Flushes pending messages.
    await this.#producer.close({ signal: this.#forceClose }).catch(() => {});
  }

  #publishDefined(peer: Peer, given: Publish, text: string, definition: DefinitionParts): void {
    // A refused message uses up its sequence id, because the client counts every message to number its resends.
    const sequenceId = this.#lastSequenceId === undefined ? undefined : ++this.#lastSequenceId;
    const publish = definedPublish(given, this.topic, definition, (error) => this.#faults.onDefinitionFailed(error));
    if (typeof publish === "string") {
      peer.send(formatSendError(8, definitionMismatchText(publish), given.context));
      return;
    }
    // The validator's defaults can make a payload much larger.
    const addedBytes = Math.max(0, publish.payload.length - given.payload.length);
    this.#publish(peer, publish, heldBytesOf(publish, text) + 2 * addedBytes, sequenceId);
  }

  #publish(peer: Peer, publish: Publish, size: number, sequenceId?: bigint): void {
    const { context } = publish;
    const encryption = this.#wrappedKeys === undefined ? undefined : readEncryption(publish, this.#wrappedKeys);
    if (typeof encryption === "string") {
      peer.send(formatSendError(7, encryption, context));
      return;
    }
    this.#pendingMessages += 1;
    this.#pendingBytes += size;
    this.#account.add(size);
    if (this.#pendingBytes > this.#account.shareBytes && !this.#isPaused) {
      this.#isPaused = true;
      peer.pause();
    }
    const properties = this.#isForwarded ? publish.properties : withoutReservedProperties(publish.properties);
    this.#producer.send(toMessage(publish, properties, encryption, sequenceId, this.#keyGroups)).then(
      (messageId) => {
        this.#published += 1;
        this.#reply(peer, formatReceipt(messageId.toBase64(), context), size);
      },
      (error: unknown) => {
        this.#faults.onRequestFailed("publish", error);
        this.#reply(peer, formatSendError(8, sendFailureText(error), context), size);
      },
    );
  }

  #reply(peer: Peer, text: string, size: number): void {
    peer.send(text);
    this.#pendingMessages -= 1;
    this.#pendingBytes -= size;
    this.#account.add(-size);
    if (this.#isPaused && this.#pendingBytes <= this.#account.shareBytes / 2) {
      this.#isPaused = false;
      peer.resume();
    }
    if (this.#pendingMessages === 0) while (this.#onSettled.length > 0) this.#onSettled.pop()?.();
  }
}

/** The producer keeps the decoded message and its frame. */
function heldBytesOf({ properties, replicationClusters }: Publish, text: string): number {
  const fields = Object.keys(properties).length + (replicationClusters?.length ?? 0);
  return PUBLISH_BYTES + fields * FIELD_BYTES + 2 * text.length;
}

function toMessage(
  publish: Publish,
  properties: Publish["properties"],
  encryptionContext: ValueEncryption | undefined,
  sequenceId: bigint | undefined,
  keyGroups: number,
): ProducerMessage<Uint8Array> {
  const { payload, key, eventTimeMs, deliverAfterMs = 0, deliverAt = 0, replicationClusters } = publish;
  return {
    value: payload,
    key,
    orderingKey: groupOrderingKey(key, keyGroups),
    properties,
    eventTime: eventTimeMs,
    deliverAfterMs: deliverAfterMs > 0 ? deliverAfterMs : undefined,
    deliverAt: deliverAt > 0 && deliverAfterMs <= 0 ? deliverAt : undefined,
    replicationClusters,
    encryptionContext,
    sequenceId,
  };
}
