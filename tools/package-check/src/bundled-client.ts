import { once } from "node:events";
import { cpSync, realpathSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { inject } from "vitest";
import { createOutsideFolder, type ProgramFiles } from "./outside-folder.ts";

/** Whether the client's optional peers, avsc and the OpenTelemetry API, are installed. */
export const PEERS = ["absent", "present"] as const;
export type Peers = (typeof PEERS)[number];

/** Uses every part of the client that loads on demand, and returns a word for each. */
const check = `
async function check({ serviceUrl, webServiceUrl, socks5ProxyAddress }) {
  const results = [];
  const roundTrip = async (client, topic, value, options, schema = options.schema) => {
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, ...options });
    await producer.send({ value });
    return (await consumer.receive({ timeoutMs: 20000 })).value;
  };
  const client = new PulsarClient({ serviceUrl });
  for (const compressionType of ["LZ4", "ZLIB", "ZSTD", "SNAPPY"]) {
    // The larger size is meant for the worker thread, whose file a bundle lacks.
    for (const size of [1000, 5 * 1024 * 1024]) {
      const value = Buffer.alloc(size, compressionType);
      if (value.equals(await roundTrip(client, compressionType + size, value, { compressionType }))) results.push(compressionType);
    }
  }
  const avro = Schema.avro({ type: "record", name: "A", fields: [{ name: "a", type: "string" }] });
  results.push(await roundTrip(client, "avro", { a: "avro" }, { schema: avro }).then(({ a }) => a, ({ code }) => code));
  // message M { optional string a = 1; }
  const fileDescriptorSet = Buffer.from("0a190a076d2e70726f746f220e0a014d12090a0161180120012809", "hex");
  const codec = { encode: (text) => Buffer.from([10, text.length, ...Buffer.from(text)]), decode: String };
  const schema = Schema.protobufNative(codec, { fileDescriptorSet, messageType: "M" });
  results.push((await roundTrip(client, "protobuf", "protobuf", { schema }, Schema.autoConsume)).get("a"));
  await client.close();
  for (const [name, options] of Object.entries({ http: { serviceUrl: webServiceUrl }, socks: { serviceUrl, socks5ProxyAddress } })) {
    const other = new PulsarClient(options);
    results.push(await roundTrip(other, name, name, { schema: Schema.string }));
    await other.close();
  }
  if (globalThis.require !== undefined) results.push("global require");
  return [...results, ...spans].join();
}
`;

const tracing = `
const startSpan = (name, ...rest) => {
  if (name.startsWith("send") && name.endsWith("socks")) spans.push("traced");
  return trace.getTracer("test").startSpan(name, ...rest);
};
new PulsarInstrumentation().setTracerProvider({ getTracer: () => ({ startSpan }) });
`;

/** Returns a module that defines `check(addresses)`. */
export function checkModule(peers: Peers, format: "esm" | "cjs"): string {
  const load = (names: string, from: string): string =>
    format === "esm" ? `import { ${names} } from "${from}";` : `const { ${names} } = require("${from}");`;
  const client = [load("PulsarClient, Schema", "@pulsewire/client"), "const spans = [];", check];
  if (peers === "absent") return client.join("\n");
  const imports = [
    load("trace", "@opentelemetry/api"),
    load("PulsarInstrumentation", "@pulsewire/client/opentelemetry"),
  ];
  return [...imports, ...client, tracing].join("\n");
}

/** The result of `check` if everything works. */
export function checkResult(peers: Peers): string {
  const codecs = "LZ4,LZ4,ZLIB,ZLIB,ZSTD,ZSTD,SNAPPY,SNAPPY";
  return peers === "absent"
    ? `${codecs},NOT_SUPPORTED,protobuf,http,socks`
    : `${codecs},avro,protobuf,http,socks,traced`;
}

/** Makes a project folder in which the client finds its optional peers, or does not. */
export function createClientProject(peers: Peers, files: ProgramFiles, parent?: string): string {
  const folder = createOutsideFolder(files, parent);
  if (peers === "absent") return folder;
  const copy = (from: string, name: string): void =>
    cpSync(realpathSync(join(from, "node_modules", name)), join(folder, "node_modules", name), { recursive: true });
  copy(inject("outside"), "@pulsewire/client");
  for (const name of ["@opentelemetry/api", "avsc"]) copy(join(import.meta.dirname, ".."), name);
  return folder;
}

/** Starts a broker and a SOCKS5 proxy for it, and passes their addresses to `use` as JSON. */
export async function withServers<T>(use: (addresses: string, broker: EmbeddedBroker) => Promise<T>): Promise<T> {
  await using broker = await EmbeddedBroker.start();
  const { serviceUrl, webServiceUrl } = broker;
  const proxy = createServer((client) => {
    const service = connect(Number(new URL(serviceUrl).port), "127.0.0.1");
    for (const socket of [client, service]) socket.on("error", () => undefined);
    // Accepts the greeting, then the request.
    client.once("data", () => {
      client.write(Uint8Array.of(5, 0));
      client.once("data", () => {
        client.write(Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0));
        client.pipe(service).pipe(client);
      });
    });
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  try {
    const socks5ProxyAddress = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    return await use(JSON.stringify({ serviceUrl, webServiceUrl, socks5ProxyAddress }), broker);
  } finally {
    proxy.close();
  }
}
