import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseTopicSelection } from "../../src/websocket/endpoint-path.ts";
import { readSendResult } from "../../src/websocket/error-code.ts";
import {
  CONSUMER_PARAMETERS,
  endpointTopicName,
  formatConsumerCommand,
  formatDelivery,
  formatEndOfTopic,
  formatEndpointPath,
  formatParameters,
  formatPublish,
  formatReceipt,
  formatSendError,
  formatTimestamp,
  PRODUCER_PARAMETERS,
  parseConsumerCommand,
  parseConsumerParameters,
  parseEndpointPath,
  parseProducerParameters,
  parsePublish,
  parseReaderCommand,
  parseReceipt,
  parseSessionMessage,
  parseTimestamp,
  type WebSocketEndpoint,
} from "../../src/websocket/index.ts";

const query = (text: string): URLSearchParams => new URLSearchParams(text);
const badUrl = expect.objectContaining({ name: "ProtocolError", code: "INVALID_WEBSOCKET_URL" });

describe("paths", () => {
  const topic = { domain: "persistent", tenant: "t", namespace: "n", topic: "a/b +ü" } as const;
  const endpoints: WebSocketEndpoint[] = [
    { kind: "producer", ...topic },
    { kind: "reader", ...topic, cluster: "c" },
    { kind: "consumer", ...topic, subscription: "s/1 +" },
    { kind: "consumer", ...topic, cluster: "c", subscription: "s" },
    { kind: "multi-topic-consumer", subscription: "s/1" },
  ];

  it.each(endpoints)("round-trip: $kind", (endpoint) => {
    expect(parseEndpointPath(formatEndpointPath(endpoint))).toEqual(endpoint);
  });

  it("allow unescaped slashes in a producer's topic and ignore segments after a v3 subscription", () => {
    expect(parseEndpointPath("/ws/v2/producer/persistent/t/n/a/b")).toMatchObject({ kind: "producer", topic: "a/b" });
    expect(parseEndpointPath("/ws/v3/consumer/s/more")).toMatchObject({
      kind: "multi-topic-consumer",
      subscription: "s",
    });
  });

  it("map to a full topic name", () => {
    expect(endpointTopicName(topic)).toBe("persistent://t/n/a/b +ü");
    expect(endpointTopicName({ ...topic, cluster: "c" })).toBe("persistent://t/c/n/a/b +ü");
  });

  it.each([
    ["/ws", 404],
    ["/ws/v2", 404],
    ["/other", 404],
    ["/ws/v2/chat/persistent/t/n/x", 404],
    ["/ws/v3/producer/s", 404],
    ["/ws/v2/producer", 302],
    ["/ws/v2/consumer/persistent/t/n/x", 400],
    ["/ws/v2/consumer/persistent/t/n/a/b/s", 400],
    ["/ws/v2/consumer/persistent/t/n/x/", 400],
    ["/ws/v2/producer/persistent/t/n", 400],
    ["/ws/v2/reader/remembered/t/n/x", 400],
    ["/ws/v2/producer/persistent/t/n/%zz", 400],
    ["/ws/v2/consumer/persistent/t/n/x/%0d%0a", 400],
    ["/ws/v3/consumer/+", 400],
  ])("are rejected when invalid: %s with %i", (path, status) => {
    expect(parseEndpointPath(path)).toMatchObject({ kind: "refused", status });
  });

  it("require exactly one of topics and topicsPattern for multi-topic consumers", () => {
    expect(parseTopicSelection(query("topics=a, b"))).toEqual({ kind: "topics", topics: ["a", "b"] });
    expect(parseTopicSelection(query("topicsPattern=a.*"))).toEqual({ kind: "pattern", pattern: "a.*" });
    for (const text of ["", "topics=a&topicsPattern=b", "topics=a,,b", "topics=", "topicsPattern="]) {
      expect(parseTopicSelection(query(text))).toBeUndefined();
    }
  });
});

describe("parameters", () => {
  it("round-trip through a query string", () => {
    const values = {
      producerName: "p 1+2",
      initialSequenceId: 2n ** 62n,
      batchingEnabled: true,
      batchingMaxMessages: 5,
    };
    expect(parseProducerParameters(query(formatParameters(PRODUCER_PARAMETERS, values)))).toEqual(values);
  });

  it("are parsed leniently: first duplicate wins, unknown names are ignored, other booleans are false", () => {
    expect(parseConsumerParameters(query("pullMode=TRUE&x=1&receiverQueueSize=5&receiverQueueSize=x"))).toEqual({
      pullMode: true,
      receiverQueueSize: 5,
    });
    expect(parseConsumerParameters(query("pullMode=yes&cryptoFailureAction=none"))).toEqual({ pullMode: false });
    expect(parseProducerParameters(query("maxPendingMessages=x"))).toEqual({});
  });

  it.each([
    "receiverQueueSize=-1",
    "receiverQueueSize=",
    "receiverQueueSize=2147483648",
    "subscriptionType=shared",
    "subscriptionType=",
    "consumerName=%20",
    "maxRedeliverCount=0",
    "deadLetterTopic=d",
    "ackTimeoutMillis=999",
  ])("are rejected for a consumer: %s", (text) => {
    expect(() => parseConsumerParameters(query(text))).toThrow(badUrl);
  });

  it.each([
    "sendTimeoutMillis=-1",
    "batchingEnabled=true&batchingMaxPublishDelay=0",
    "initialSequenceId=9223372036854775808",
    "compressionType=lz4",
  ])("are rejected for a producer: %s", (text) => {
    expect(() => parseProducerParameters(query(text))).toThrow(badUrl);
  });

  it("are validated when formatted", () => {
    expect(() => formatParameters(CONSUMER_PARAMETERS, { priorityLevel: 1.5 })).toThrow("priorityLevel");
  });
});

describe("publishes and receipts", () => {
  it("round-trip through JSON", () => {
    const text = formatPublish({
      payload: "aGk=",
      properties: { a: "b" },
      context: "1",
      key: "k",
      eventTime: "2021-10-29T16:01:38.967-07:00",
      deliverAt: 5,
    });
    expect(parsePublish(text)).toEqual({
      kind: "publish",
      payload: Uint8Array.from([104, 105]),
      properties: { a: "b" },
      context: "1",
      key: "k",
      eventTimeMs: 1635548498967,
      deliverAt: 5,
    });
    expect(parseReceipt(formatReceipt("CAAQADAA", "7"))).toEqual({ kind: "ok", messageId: "CAAQADAA", context: "7" });
    expect(parseReceipt(formatSendError(7, "bad", "7"))).toEqual({
      kind: "error",
      code: 7,
      message: "bad",
      context: "7",
    });
    expect(parseReceipt(formatSendError(3, "bad", "7"))).toEqual({ kind: "error", code: 3, message: "bad" });
  });

  it("map results to error codes", () => {
    expect(["ok", "send-error:1", "send-error:8", "send-error:99", "?"].map(readSendResult)).toEqual([
      undefined,
      1,
      8,
      8,
      8,
    ]);
  });

  it.each(["", "[]", "{}", '{"result":1}', '{"result":"ok"}'])("reject a malformed receipt: %s", (text) => {
    expect(() => parseReceipt(text)).toThrow(expect.objectContaining({ code: "INVALID_WEBSOCKET_MESSAGE" }));
  });
});

describe("consumer messages and commands", () => {
  it.each([
    [{ kind: "acknowledge", messageId: "CAAQAw==" }, '{"messageId":"CAAQAw=="}'],
    [{ kind: "negative-acknowledge", messageId: "CAAQAw==" }, '{"type":"negativeAcknowledge","messageId":"CAAQAw=="}'],
    [{ kind: "permit", permitMessages: 100 }, '{"type":"permit","permitMessages":100}'],
    [{ kind: "is-end-of-topic" }, '{"type":"isEndOfTopic"}'],
    [{ kind: "unsubscribe" }, '{"type":"unsubscribe"}'],
  ] as const)("round-trip: %j", (command, text) => {
    expect(formatConsumerCommand(command)).toBe(text);
    expect(parseConsumerCommand(text)).toEqual(command);
  });

  it.each([
    ["nonsense", 1006],
    ["[]", 1006],
    ['{"type":"permit"}', 1006],
    ['{"messageId":{}}', 1006],
    ["{}", 1011],
    ["null", 1011],
    ['{"type":"Permit","permitMessages":1}', 1011],
    ['{"messageId":"*"}', 1011],
  ])("close the session when invalid: %s with %i", (text, closeCode) => {
    expect(parseConsumerCommand(text)).toMatchObject({ kind: "refused", closeCode });
  });

  it.each([
    ["{}", "confirm"],
    ['{"messageId":"*"}', "confirm"],
    ['{"type":"negativeAcknowledge"}', "confirm"],
    ['{"type":"isEndOfTopic"}', "is-end-of-topic"],
    ['{"type":"permit","permitMessages":"x"}', "refused"],
    ["nonsense", "refused"],
    ["null", "refused"],
  ])("are parsed for a reader: %s", (text, kind) => {
    expect(parseReaderCommand(text)).toMatchObject({ kind });
  });

  it.each([
    ['{"type":"confirm","count":125}', 125],
    ['{"type":"confirm","count":-1}', undefined],
    ['{"type":"confirm","count":"2"}', undefined],
    ['{"messageId":"AA==","count":2}', undefined],
  ])("confirm several messages only with a valid count: %s", (text, count) => {
    expect(parseReaderCommand(text)).toEqual({ kind: "confirm", count });
  });

  it("may have trailing content", () => {
    expect(parseConsumerCommand('{"messageId":"AA==","x":{"y":"\\"}"}} more }')).toMatchObject({ messageId: "AA==" });
    expect(parseConsumerCommand('{"type":"unsubscribe"')).toMatchObject({ kind: "refused" });
  });

  it("round-trip a delivery with every field", () => {
    const message = {
      messageId: "CAMQADAA",
      payload: "aGk=",
      properties: { a: "b" },
      publishTime: "2021-10-29T16:01:38.967-07:00",
      redeliveryCount: 2,
      eventTime: "2021-10-29T16:01:38Z",
      encryptionContext: {
        keys: { k: { keyValue: "AA==", metadata: {} } },
        param: "AA==",
        compressionType: "LZ4",
        uncompressedMessageSize: 9,
        batchSize: null,
      },
      key: "k",
    };
    expect(parseSessionMessage(formatDelivery(message))).toEqual({ kind: "message", message });
    expect(parseSessionMessage(formatEndOfTopic(true))).toEqual({ kind: "end-of-topic", endOfTopic: true });
    expect(parseSessionMessage('{"endOfTopic":"false"}')).toEqual({ kind: "end-of-topic", endOfTopic: false });
  });

  it.each([
    "",
    "1",
    "{}",
    '{"messageId":"a","payload":"b"}',
    '{"messageId":"a","payload":"b","publishTime":"c","encryptionContext":{}}',
  ])("reject a malformed delivery: %s", (text) => {
    expect(() => parseSessionMessage(text)).toThrow(expect.objectContaining({ code: "INVALID_WEBSOCKET_MESSAGE" }));
  });
});

describe("timestamps", () => {
  it("omit trailing fractional zeros", () => {
    const base = Date.UTC(2021, 9, 29, 16, 1, 30);
    expect([0, 220, 967].map((ms) => formatTimestamp(base + ms).slice(17))).toEqual(["30Z", "30.22Z", "30.967Z"]);
  });

  // Matches Pulsar's WebSocket service. A producer may set any time, and the message must still be delivered.
  it.each([
    [3e14, "+11476-08-15T05:20:00Z"],
    [Number.MAX_SAFE_INTEGER, "+287396-10-12T08:59:00.991Z"],
    [2 ** 63, "+292278994-08-17T07:12:55.808Z"],
    [253_402_300_799_999, "9999-12-31T23:59:59.999Z"],
    [-62_167_219_200_001, "-0001-12-31T23:59:59.999Z"],
  ])("round-trip %d ms as %s", (ms, text) => {
    expect(formatTimestamp(ms)).toBe(text);
    expect(parseTimestamp(text)).toBe(ms);
  });

  it("require an offset", () => {
    expect(parseTimestamp("2021-10-29T16:01:38.9679-07:00")).toBe(1635548498967);
    expect(parseTimestamp("2021-10-29T16:01Z")).toBe(Date.UTC(2021, 9, 29, 16, 1));
    for (const text of ["", "2021-10-29", "2021-10-29T16:01:38", "1635548498967", "2021-13-29T16:01:38Z"]) {
      expect(parseTimestamp(text)).toBeUndefined();
    }
  });
});

it("has no Node dependencies", () => {
  const folder = new URL("../../src/websocket/", import.meta.url);
  for (const file of readdirSync(folder)) {
    const source = readFileSync(new URL(file, folder), "utf8");
    for (const [, from = ""] of source.matchAll(/ from "([^"]+)"/g)) {
      expect(from).toMatch(
        /^(\.\/[\w-]+\.ts|\.\.\/(errors|internal\/(type-guards|unless-thrown)|base64\/base64|message-id\/message-id|topic\/(full-name|naming|topic-name)|(limits|schema-info)\/[\w-]+)\.ts)$/,
      );
    }
    expect(source).not.toMatch(/\b(Buffer|process|require)\b[.(]/);
  }
});
