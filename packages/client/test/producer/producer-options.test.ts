import { describe, expect, it } from "vitest";
import type { InvalidConfigurationError } from "../../src/errors.ts";
import { type ProducerOptions, resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { Schema } from "../../src/schema/schema.ts";

describe("producer options", () => {
  it.each([
    [{ maxPendingMessages: 10 }, 100],
    [{ maxPendingMessages: 1000 }, 125],
    [{ maxPendingMessages: 10_000 }, 1000],
    [{ maxPendingMessages: 1000, batchingMaxMessages: 1000 }, 1000],
  ])("%j limit a batch to %i messages", (options, expected) => {
    expect(resolveProducerOptions({ topic: "t", ...options }).batchingMaxMessages).toBe(expected);
  });

  it("have the Java client's defaults, but keep each key in order, but keep each key in order", () => {
    expect(resolveProducerOptions({ topic: "t" })).toEqual({
      topic: "t",
      name: undefined,
      schema: Schema.bytes,
      sendTimeoutMs: 30_000,
      batchingEnabled: true,
      batchingType: "Default",
      batcher: undefined,
      batchingMaxMessages: 1000,
      batchingMaxBytes: 131_072,
      batchingMaxPublishDelayMs: 1,
      hasDefaultDelay: true,
      usesCppBatching: false,
      splitsByKey: true,
      routesByOrderingKey: true,
      spreadsRequests: false,
      maxPendingMessages: 0,
      blockIfQueueFull: false,
      compressionType: "NONE",
      compressionLevel: undefined,
      chunkingEnabled: false,
      chunkMaxMessageSizeBytes: 2_147_483_647,
      encryptionKeys: [],
      cryptoKeyReader: undefined,
      cryptoFailureAction: "FAIL",
      initialSequenceId: undefined,
      properties: {},
      accessMode: "Shared",
      interceptors: [],
      initialSubscriptionName: undefined,
      messageRoutingMode: "RoundRobinPartition",
      messageRouter: undefined,
      hashingScheme: "JavaStringHash",
      batchingPartitionSwitchFrequencyByPublishDelay: 10,
      maxPendingMessagesAcrossPartitions: 0,
      lazyStartPartitionedProducers: false,
      autoUpdatePartitions: true,
      autoUpdatePartitionsIntervalMs: 60_000,
    });
  });

  it("are copied and frozen", () => {
    const properties = { a: "1" };
    const resolved = resolveProducerOptions({ topic: "t", properties });
    properties.a = "2";
    expect(resolved.properties).toEqual({ a: "1" });
    expect(Object.isFrozen(resolved)).toBe(true);
  });

  it("require messageRouter and CustomPartition together", () => {
    const messageRouter = (): number => 0;
    expect(resolveProducerOptions({ topic: "t", messageRouter }).messageRoutingMode).toBe("CustomPartition");
    expect(() => resolveProducerOptions({ topic: "t", messageRoutingMode: "CustomPartition" })).toThrow(
      /messageRouter/u,
    );
    expect(() => resolveProducerOptions({ topic: "t", messageRoutingMode: "SinglePartition", messageRouter })).toThrow(
      /messageRoutingMode/u,
    );
  });

  it("reject batcher together with batchingType", () => {
    const batcher = (): string => "";
    expect(resolveProducerOptions({ topic: "t", batcher }).batcher).toBe(batcher);
    expect(() => resolveProducerOptions({ topic: "t", batcher, batchingType: "KeyBased" })).toThrow(
      /batchingType must be omitted/u,
    );
  });

  it("reject chunkMaxMessageSizeBytes without chunkingEnabled", () => {
    expect(() => resolveProducerOptions({ topic: "t", chunkMaxMessageSizeBytes: 9 })).toThrow(
      /chunkMaxMessageSizeBytes must be omitted/u,
    );
  });

  it("accept initialSequenceId as a number or bigint from -1", () => {
    const ids = [-1, 5n, 2n ** 60n].map(
      (initialSequenceId) => resolveProducerOptions({ topic: "t", initialSequenceId }).initialSequenceId,
    );
    expect(ids).toEqual([-1, 5, 2n ** 60n]);
  });

  it("report every problem at once", () => {
    const bad = {
      topic: "",
      name: 5,
      schema: {},
      sendTimeoutMs: -1,
      batchingEnabled: "yes",
      batchingMaxMessages: 0,
      batchingMaxBytes: 1.5,
      batchingMaxPublishDelayMs: 2 ** 31,
      maxPendingMessages: Number.NaN,
      blockIfQueueFull: 1,
      compressionType: "lz4",
      compressionLevel: 3,
      initialSequenceId: -2,
      properties: { a: 1 },
      accessMode: "exclusive",
      sendTimeout: 5,
    };
    let error: InvalidConfigurationError | undefined;
    try {
      resolveProducerOptions(bad as unknown as ProducerOptions);
    } catch (thrown) {
      error = thrown as InvalidConfigurationError;
    }
    expect(error?.code).toBe("INVALID_CONFIGURATION");
    expect(error?.problems.map(({ option }) => option).sort()).toEqual(Object.keys(bad).sort());
    expect(error?.message).toContain('accessMode must be "Shared" or "Exclusive"');
  });

  it.each([
    ["NONE", 1, false],
    ["LZ4", 1, false],
    ["ZLIB", 0, true],
    ["ZLIB", 10, false],
    ["ZSTD", 22, true],
    ["ZSTD", 0, false],
  ] as const)("validate %s compression level %i", (compressionType, compressionLevel, isValid) => {
    const resolve = (): unknown => resolveProducerOptions({ topic: "t", compressionType, compressionLevel });
    if (isValid) expect(resolve()).toMatchObject({ compressionLevel });
    else expect(resolve).toThrow(/compressionLevel must be/);
  });
});
