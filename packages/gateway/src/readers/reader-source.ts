import { randomBytes } from "node:crypto";
import type { CryptoKeyReader, Reader, ReaderOptions } from "@pulsewire/client";
import { GENERATED_NAME, READS_ON } from "@pulsewire/client/internal";
import type { GatewayClient } from "../clients/gateway-client.ts";
import type { SessionMemory } from "../peer/session-memory.ts";
import type { DefinedReading } from "../topics/defined-reading.ts";

/** Everything that decides which text a reader session is sent for a message. Sessions share a feed only if it is equal. */
export interface ReaderSource {
  /** Stands for the credentials that the broker sees. */
  readonly client: GatewayClient;
  readonly topic: string;
  readonly readerName: string | undefined;
  readonly cryptoFailureAction: ReaderOptions["cryptoFailureAction"];
  /** The same for all sessions of a gateway. */
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  /** The same for all sessions of a topic. */
  readonly reading?: DefinedReading | undefined;
  /** Whether the client asked for `isNull`. */
  readonly reportsNull: boolean;
}

export interface NamedReader {
  readonly reader: Reader<Uint8Array>;
  readonly subscription: string;
}

type StartOptions = Pick<
  ReaderOptions,
  "startMessageId" | "startMessageIdInclusive" | "receiverQueueSize" | "skipListener"
>;

const clientNumbers = new WeakMap<GatewayClient, number>();
let clients = 0;

export function sharingKeyOf({ client, topic, readerName, cryptoFailureAction, reportsNull }: ReaderSource): string {
  if (!clientNumbers.has(client)) clientNumbers.set(client, clients++);
  return JSON.stringify([clientNumbers.get(client), topic, readerName, cryptoFailureAction, reportsNull]);
}

export async function createReader(
  { client, topic, readerName, cryptoKeyReader, cryptoFailureAction, reading }: ReaderSource,
  { limits }: SessionMemory,
  start: StartOptions,
  signal: AbortSignal,
): Promise<NamedReader> {
  // Same format as the client's default name, but generated here because statistics report it.
  const subscription = `reader-${randomBytes(5).toString("hex")}`;
  const name = { subscriptionName: subscription, [GENERATED_NAME]: true, [READS_ON]: true };
  const schema = reading?.schema;
  const options = { ...limits, ...start, ...name, topic, readerName, cryptoKeyReader, cryptoFailureAction, schema };
  return { reader: await client.createReader(options, { signal }), subscription };
}
