import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const SERVERS = "conformance/test/resources/server-limits.test.ts";
const WORST_CASES = "conformance/test/resources/fuzz-worst-cases.mjs";
const SCHEMAS = "client/test/schema/limits.test.ts";
const DECODING = "client/test/consumer/decoding.test.ts";
const BUDGET = "client/test/util/memory-budget.test.ts";
const SENDS = "conformance/test/pending-sends.test.ts";
const ROUTES = "express/test/small-heap/routes.test.ts";

/** Maps each row of limits.md to files in packages/, and each file to the titles of tests or of their cases. */
const TESTS: Record<string, Record<string, [string, ...string[]]>> = {
  "In full batches": { [SENDS]: ["batches"] },
  "In the WebSocket client, without encryption": { [SENDS]: ["the WebSocket client"] },
  "With many keys, or blocked": { [SENDS]: ["keyed messages", "blocked messages"] },
  "With a signal, a transaction, interceptors or a scalable topic": {
    [SENDS]: ["messages with a signal", "a transaction", "intercepted messages"],
  },
  "With tracing or metrics, or in a NestJS `emit()`": { [SENDS]: ["NestJS", "NestJS before it has connected"] },
  "Binary protocol frame": {
    [SERVERS]: ["answers a frame just within 5 MiB and 10 KiB, and disconnects above"],
    "broker/test/server/hostile-client.test.ts": ["closes the connection on the header of an oversized frame"],
    "client/test/fault/connection-faults.test.ts": ["an oversized frame"],
  },
  "Decompressed message or batch, consumer and reader": {
    [DECODING]: ["reports an entry over 256 MiB as unreadable after %s", "an excessive decompressed size"],
  },
  "Decompressed message or batch, gateway": {
    [SERVERS]: ["delivers 64 MiB, reports one byte more as skipped, and keeps neither"],
  },
  "Chunked message, gateway and Express": {
    [SERVERS]: [
      "delivers a chunked message of 64 MiB, and skips a larger one",
      "skips more than 5 MiB of metadata, and a chunked message over 64 MiB",
    ],
  },
  "Key and properties of a batched message, gateway and Express": {
    [SERVERS]: [
      "delivers 5 MiB of metadata that JSON must escape, and skips more",
      "skips more than 5 MiB of metadata, and a chunked message over 64 MiB",
    ],
  },
  "Decompressed message or batch, WebSocket client": {
    "websocket/test/crypto/encryption.test.ts": ["decompresses at most 256 MiB"],
  },
  "Decompressed message or batch, embedded broker": {
    [SERVERS]: ["peeks, inspects and compacts %i decompressed bytes: %j"],
  },
  "Decompressed messages in the receiver queue, per partition": {
    [DECODING]: ["decompresses at most 64 MiB ahead of the application"],
  },
  "ZSTD input and output together": { [DECODING]: ["keeps a ZSTD entry whose input and output exceed 2000 MiB"] },
  "Incomplete chunked messages, per partition": {
    "client/test/consumer/chunks.test.ts": [
      "evict the oldest at the count limit (auto-ack: %s)",
      "evict the oldest at the byte limit, and redeliver it on Shared",
    ],
    "client/test/consumer/consumer-options.test.ts": [
      "have the defaults of the Java client, except for the start, batch index acknowledgement and message limits",
    ],
  },
  "Messages and properties of a batch": {
    [WORST_CASES]: ["batch of empty messages", "batch with empty properties", "WebSocket batch of empty messages"],
    [SERVERS]: ["delivers a batch just within the memory limit to two readers, and skips a larger one"],
  },
  "Messages of a batch, embedded broker": {
    [SERVERS]: ["inspects and compacts a batch just within the memory limit, but no larger one"],
  },
  "String, JSON or Avro value; Protobuf value with `Schema.autoConsume`": {
    [WORST_CASES]: [
      "string larger than the heap",
      "JSON empty objects",
      "Avro empty buffers",
      "Protobuf empty messages",
    ],
    [DECODING]: ["decode their value lazily and once, and throw schema errors on access"],
  },
  "Avro value, relative to its payload": {
    [SCHEMAS]: ["limits an Avro value to 32 MiB, plus 1 KiB for each byte of its payload"],
  },
  "[Issues of a validator](#validation)": {
    "client/test/schema/validation-limit.test.ts": ["weighs depth, and does not count the dates to restore"],
    "conformance/test/resources/costly-values.test.ts": [
      "stops %s on costly values, and not on large ones",
      "keeps routes, the gateway, workers, NestJS and requests running with %s",
    ],
  },
  "Nesting of an Avro value, or of JSON with a validator or with defaults in a recursive definition": {
    [WORST_CASES]: ["Avro deep list"],
    [SCHEMAS]: ["decodes a long Avro linked list"],
    "client/test/schema/validation-limit.test.ts": ["reports JSON that is too deep for %s"],
  },
  "Nesting of a Protobuf value": { [SCHEMAS]: ["limits a Protobuf value to 100 levels of nesting"] },
  "Avro decimal": {
    [WORST_CASES]: ["Avro long decimal"],
    [SCHEMAS]: ["encodes only the Avro decimals that it can decode, in as few bytes as possible"],
  },
  "JSON integer": {
    [WORST_CASES]: ["JSON long integer"],
    [SCHEMAS]: ["encodes only the JSON integers that it can decode"],
  },
  "JSON of a schema definition": {
    [SERVERS]: ["JSON levels", "JSON objects"],
    "client/test/schema/writer-schemas.test.ts": [
      "delivers each message whose writer schema exceeds a limit, and throws on value access",
    ],
  },
  "Nesting of key/value schemas": { [SERVERS]: ["key/value levels"], [WORST_CASES]: ["key/value deep definition"] },
  "Avro definition, client": {
    [SCHEMAS]: ["limits an Avro definition to 30,000 types and fields"],
    [WORST_CASES]: ["Avro long namespace"],
  },
  "Protobuf definition, client": {
    [SCHEMAS]: ["50000 declarations", "1000 characters in a name", "10000000 steps to load"],
  },
  "Avro definition, embedded broker": { [SERVERS]: ["Avro names of 100,000 characters", "thousand Avro steps"] },
  "Protobuf definition, embedded broker": {
    [SERVERS]: ["Protobuf fields", "characters of a Protobuf name", "characters of a Protobuf package"],
  },
  "WebSocket message, gateway": { [SERVERS]: ["accepts a text message of 1 MiB, and closes at one byte more"] },
  "Buffers of one session, gateway": {
    "gateway/test/fault/hostile-clients.test.ts": [
      "stops reading from a producer that does not read its replies",
      "stops reading from a producer with too many pending bytes",
    ],
    "gateway/test/options/resolve-gateway-options.test.ts": ["buffers 16 MiB for a session by default"],
  },
  "Buffers of all sessions, streams and routes": {
    "gateway/test/memory.test.ts": ["closes a session with 1013 when %s exceed maxTotalBufferedBytes"],
    [SERVERS]: ["serves a reader within the memory limit beside sessions that never read"],
    "express/test/sse/small-heap.test.ts": ["%s bounds the memory of clients that never read"],
  },
  "Sessions, streams and their partitions": {
    [SERVERS]: ["refuses sessions whose partitions would fill the heap, until others close"],
    "client/test/util/heap-guard.test.ts": ["stays 3% below the size at which V8 may abort"],
    "express/test/small-heap/cache.test.ts": [
      "refuses part of a burst on %s once its cache has grown, and accepts again without it",
    ],
  },
  "WebSocket message, client": {
    [WORST_CASES]: ["WebSocket empty objects"],
    "websocket/test/socket/node-socket.test.ts": ["reconnects at the header of a frame over 100 MiB"],
    "websocket/test/session/large-messages.test.ts": [
      "reconnects once the parts of a message exceed the memory limit",
      "reconnects instead of parsing a message over the memory limit that starts with %s",
    ],
  },
  "HTTP request, embedded broker": {
    [SERVERS]: ["limits an HTTP request to 16 KiB of headers and 4 MiB of body"],
    "broker/test/admin/request-limits.test.ts": ["rejects a deeply nested request body with status 400"],
  },
  "HTTP response, client": {
    "client/test/lookup/http-lookup.test.ts": ["accepts a response of 128 MiB, and rejects one byte more"],
    "client/test/security/auth/oauth2/oauth2-authentication.test.ts": [
      "accepts a response of 1 MiB, and rejects one byte more",
    ],
  },
  "Express request body": { [ROUTES]: ["accepts a body just below each limit and rejects one just above"] },
  "Express request body with `losslessJson()`": {
    [ROUTES]: ["accepts a body just below each limit and rejects one just above"],
  },
  "Express requests in progress, with their parsed bodies": {
    [ROUTES]: ["bounds the bodies that wait in %s for the broker"],
    "express/test/pull/pull.test.ts": ["limits acknowledgements in progress to a quarter of maxPendingRequestBytes"],
    "express/test/callbacks.test.ts": ["counts the request body that %s holds"],
  },
  "Express pull subscription's receiver queue, outside the shared budget": {
    [ROUTES]: ["bounds a pull subscription's receiver queue across its partitions"],
    "express/test/pull/queue-account.test.ts": ["decodes one entry at a time when undecoded entries fill the queue"],
  },
  "Express pulled message, decompressed": {
    [ROUTES]: ["delivers a pulled message just below the memory limit, and not one above it"],
    [SERVERS]: ["skips a message that decompresses to more than 256 MiB"],
  },
  "Express pull response": { [SERVERS]: ["ends a pull response at 16 MiB, and leaves the rest to the next pull"] },
  "Express pull responses that callers have not read": {
    [ROUTES]: ["disconnects callers that never read to make room for one that does"],
  },
  "Express server-sent event": {
    "express/test/sse/small-heap.test.ts": ["%s sends an event at the limit, and reports a gap above it"],
    [SERVERS]: ["skips a message that decompresses to more than 256 MiB"],
  },
  "A session reaches its share": {
    [BUDGET]: ["divides a quarter of the budget equally, up to each account's own limit"],
    "gateway/test/fault/hostile-clients.test.ts": ["stops reading from a producer with too many pending bytes"],
    "client/test/consumer/non-persistent.test.ts": [
      "limits permits to a server session's share only on a persistent topic",
    ],
  },
  "Three quarters of the budget": {
    [BUDGET]: [
      "grants large reservations up to three quarters of the budget",
      "delays a large reservation while others make progress, and evicts them once they stall",
    ],
  },
  "The whole budget": {
    [BUDGET]: ["evicts the account that has been stalled longest, but none within its share"],
    "gateway/test/memory.test.ts": ["closes a session with 1013 when %s exceed maxTotalBufferedBytes"],
  },
  "Sessions and their partitions": {
    [SERVERS]: ["refuses sessions whose partitions would fill the heap, until others close"],
    [ROUTES]: ["rejects a stream when readers take half the heap, until another closes"],
  },
  "Compression of sent messages": {
    "gateway/test/compression-limits.test.ts": [
      "stops compressing above a rate, and for sessions beyond half the memory limit",
      "does not compress while the event loop is busy",
    ],
  },
  "Decompression and socket reads": { "gateway/test/gateway.test.ts": ["rejects sessions beyond maxSessions"] },
};

const read = (path: string): string => readFileSync(join(import.meta.dirname, "../..", path), "utf8");

it("lists tests for each row of limits.md, and for no other", () => {
  const tables = read("docs/reference/limits.md").match(/(^\|.*\r?\n)+/gmu) ?? [];
  const rows = tables.flatMap((table) => table.trim().split("\n").slice(2));
  // A row's name is its first cell, up to a colon.
  const names = rows.map((row) => row.split(/[|:]/u)[1]?.trim());
  expect(Object.keys(TESTS).sort()).toEqual(names.sort());
});

it.each(Object.entries(TESTS))("finds the tests of the row %s", (_, files) => {
  expect(files).not.toEqual({});
  for (const [file, titles] of Object.entries(files)) {
    const source = read(`packages/${file}`);
    const missing = titles.filter((title) => !source.includes(`"${title}"`));
    expect(missing, file).toEqual([]);
  }
});
