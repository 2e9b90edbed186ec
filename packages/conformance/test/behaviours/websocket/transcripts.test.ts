// @module-tag long-on-pulsar
import { readdirSync, readFileSync } from "node:fs";
import { passCredentials } from "@pulsewire/gateway";
import { afterAll, beforeAll, describe } from "vitest";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import {
  BROKER_ONLY,
  forOurGateway,
  GATEWAY_ONLY,
  SKIPPED,
  UPSTREAM_DEFECTS,
  withLongerAckTimeout,
} from "../../../src/websocket/known-differences.ts";
import { replay } from "../../../src/websocket/replay.ts";
import { type ServedGateway, serveGateway } from "../../../src/websocket/serve-gateway.ts";
import type { Transcript } from "../../../src/websocket/transcript.ts";
import { onVersion } from "../../../src/websocket/version-changes.ts";

const folder = new URL("../../../../protocol/test/vectors/data/websocket/", import.meta.url);
const transcripts = readdirSync(folder)
  .map((file) => JSON.parse(readFileSync(new URL(file, folder), "utf8")) as Transcript)
  .filter(({ name }) => !SKIPPED.has(name))
  .map(withLongerAckTimeout);
/** Transcripts that apply to our gateway. */
const common = transcripts.filter(({ name }) => !UPSTREAM_DEFECTS.has(name)).map(forOurGateway);

onEachBroker("the broker's built-in WebSocket service", (behaviour, { name: broker }) => {
  // Concurrent because transcripts spend most of their time waiting.
  describe.concurrent("matches the transcript", () => {
    for (const transcript of broker === "embedded" ? common : transcripts) {
      if (GATEWAY_ONLY.has(transcript.name)) continue;
      behaviour(transcript.name, ({ broker }) =>
        replay(onVersion(broker.version, "broker", transcript), { url: broker.adminUrl, adminUrl: broker.adminUrl }),
      );
    }
  });
});

onEachBroker("a gateway in front of the broker", (behaviour, { name: broker, serviceUrl }) => {
  // The embedded broker's built-in service is this gateway, so the tests above already cover it.
  const selected =
    broker === "embedded" ? common.filter(({ name }) => name.endsWith("-basic") || GATEWAY_ONLY.has(name)) : common;
  let served: ServedGateway | undefined;
  beforeAll(async () => {
    served = await serveGateway({ client: passCredentials({ serviceUrl }), servesStatistics: true });
  });
  afterAll(() => served?.close());
  describe.concurrent("matches the transcript", () => {
    for (const transcript of selected) {
      if (BROKER_ONLY.has(transcript.name)) continue;
      behaviour(transcript.name, ({ broker }) =>
        replay(onVersion(broker.version, "gateway", transcript), { url: served?.url ?? "", adminUrl: broker.adminUrl }),
      );
    }
  });
});
