/** NestJS transports, plus `client` for the binary client without NestJS. */
export const TRANSPORTS = [
  "tcp",
  "nats",
  "pulsar",
  "pulsar-batched",
  "pulsar-once",
  "pulsar-unstored",
  "pulsar-unstored-once",
  "embedded",
  "embedded-unstored",
  "client",
  "client-unbatched",
] as const;

export type Transport = (typeof TRANSPORTS)[number];

/** Display names. */
export const NAMES: Readonly<Record<Transport, string>> = {
  tcp: "Nest, TCP",
  nats: "Nest, NATS",
  pulsar: "Nest, Apache Pulsar",
  "pulsar-batched": "Nest, Apache Pulsar, `batchingEnabled: true`",
  "pulsar-unstored": "Nest, Apache Pulsar, `storeRequests: false`",
  "pulsar-once": "Nest, Apache Pulsar, `atMostOnce`",
  "pulsar-unstored-once": "Nest, Apache Pulsar, `storeRequests: false`, `atMostOnce`",
  embedded: "Nest, embedded broker",
  "embedded-unstored": "Nest, embedded broker, `storeRequests: false`",
  client: "no Nest, Apache Pulsar",
  "client-unbatched": "no Nest, Apache Pulsar, unbatched requests",
};

/** Settings shared by a service and its caller. */
export interface Target {
  readonly transport: Transport;
  /** The broker URL, or the service's port for TCP. */
  readonly address: string;
  readonly brokerPid: number | undefined;
  /** Topic name prefix. */
  readonly prefix: string;
}

/** Payload of every event and request. Replies echo it. */
export interface Order {
  readonly id: number;
  readonly customer: string;
  readonly lines: readonly { readonly product: string; readonly count: number }[];
}

/** Returns an order of about 200 bytes in JSON. */
export function orderOf(id: number): Order {
  const lines = Array.from({ length: 4 }, (_, count) => ({ product: `apples-${count}-of-the-season`, count }));
  return { id, customer: "ada@example.com", lines };
}
