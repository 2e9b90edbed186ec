import type { CryptoKeyReader } from "@pulsewire/client";
import type { SessionNames } from "@pulsewire/protocol/internal";
import type { WebSocketEndpoint } from "@pulsewire/protocol/websocket";
import type { GatewayClient } from "../clients/gateway-client.ts";
import type { ClientFaults } from "../faults/client-faults.ts";
import type { SessionMemory } from "../peer/session-memory.ts";
import type { ReaderFeeds } from "../readers/reader-feeds.ts";
import type { AllowedTopics } from "../topics/allowed-topics.ts";
import { openConsumer } from "./open-consumer.ts";
import { openProducer } from "./open-producer.ts";
import { openReader } from "./open-reader.ts";
import type { SessionHandler } from "./session-handler.ts";

export interface OpenHandlerOptions {
  readonly client: GatewayClient;
  readonly faults: ClientFaults;
  readonly query: URLSearchParams;
  readonly memory: SessionMemory;
  readonly feeds: ReaderFeeds;
  /** Encrypts and decrypts on behalf of WebSocket clients. */
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly allowTopics: AllowedTopics | undefined;
  /** Whether the broker checks the caller's own credentials. */
  readonly isForwarded: boolean;
  /** Aborted when the WebSocket client disconnects, to cancel opening. */
  readonly signal: AbortSignal;
  /** Aborted to close without waiting for the broker. */
  readonly forceClose: AbortSignal;
}

/** Creates a session's producer, consumer or reader. Rejects with a ProtocolError, RefusedError or PulsarError. */
export function openHandler(
  kind: WebSocketEndpoint["kind"],
  names: SessionNames,
  options: OpenHandlerOptions,
): Promise<SessionHandler> {
  const [topic = ""] = names.topics;
  switch (kind) {
    case "producer":
      return openProducer(topic, options);
    case "consumer":
      return openConsumer(names, options);
    case "multi-topic-consumer":
      return openConsumer(names, options, { isMultiTopic: true });
    case "reader":
      return openReader(topic, options);
  }
}
