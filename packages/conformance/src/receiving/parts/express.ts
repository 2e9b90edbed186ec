import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { ExpressPulsar } from "@pulsewire/express";
import { defineTopic } from "@pulsewire/protocol/topics";
import { followEvents } from "@pulsewire/websocket/events";
import { EventSource } from "eventsource";
import express, { type RequestHandler } from "express";
import { z } from "zod";
import { post, serve } from "../../express/serve.ts";
import { type Part, type PartSetup, waitingForFirstMessage } from "../part.ts";
import { DURABLE, receiveAll } from "./receive-all.ts";

const retryMs = 100;

type Route = (pulsar: ExpressPulsar, topic: string) => RequestHandler;

const own: Route = (pulsar, topic) => pulsar.sse({ topic, retryMs });
const shared: Route = (pulsar, topic) => pulsar.sse.shared({ topic, retryMs });
const withSnapshot: Route = (pulsar, name) => {
  const topic = defineTopic({ name, validator: z.object({ label: z.string() }) });
  return pulsar.sse.shared({ topic, retryMs, snapshot: () => [] });
};

function serveRoute({ context, client, topic, seen }: PartSetup, route: Route): Promise<string> {
  const options = { serviceUrl: undefined, client, logger: seen.logger };
  return serve(context, (app, pulsar) => app.use(express.json(), route(pulsar, topic)), options);
}

function following(route: Route): Part["open"] {
  return async (setup) => {
    const { seen, signal } = setup;
    const url = await serveRoute(setup, route);
    await new Promise<void>((resolve, reject) => {
      followEvents(url, {
        signal,
        onMessage: ({ value }) => seen.onValue(value),
        onGap: seen.onGap,
        onSnapshot: route === withSnapshot ? () => seen.onGap({ code: "snapshot" }) : undefined,
        onStateChange: ({ state, error }) => {
          if (state === "ready") resolve();
          if (state === "failed") reject(error);
        },
      }).catch(seen.onFailure);
    });
  };
}

function listening(route: Route): Part["open"] {
  return async (setup) => {
    const { seen, signal } = setup;
    const source = new EventSource(await serveRoute(setup, route));
    setup.context.onEnd(async () => source.close());
    source.addEventListener("message", ({ data }) => seen.onValue(data));
    source.addEventListener("pulsewire-gap", ({ data }) => seen.onGap(JSON.parse(data)));
    source.addEventListener("error", ({ message }) => {
      if (source.readyState === source.CLOSED) seen.onFailure(message);
    });
    await once(source, "open", { signal });
  };
}

async function openPull(setup: PartSetup): Promise<void> {
  const url = await serveRoute(setup, (pulsar, topic) => pulsar.pull({ allow: [{ topic, ...DURABLE }] }));
  receiveAll(setup, async () => {
    const response = await post(`${url}/${DURABLE.subscription}?waitMs=2000`, {});
    const { messages = [] } = (await response.json()) as { messages?: { ackId: string; data: string }[] };
    for (const { data } of messages) setup.seen.onValue(Buffer.from(data, "base64").toString());
    if (messages.length > 0) await (await post(`${url}/ack`, { ackIds: messages.map(({ ackId }) => ackId) })).text();
    if (!response.ok) await sleep(retryMs);
  });
}

export const expressParts: readonly Part[] = [
  { name: "EventSource on its own stream", kind: "page", open: listening(own) },
  { name: "EventSource on a shared stream", kind: "page", open: listening(shared) },
  { name: "followEvents on its own stream", kind: "page", open: following(own) },
  { name: "followEvents on a shared stream", kind: "page", open: following(shared) },
  { name: "followEvents with a snapshot", kind: "page", open: following(withSnapshot) },
  waitingForFirstMessage({ name: "own stream", kind: "page", open: following(own) }),
  waitingForFirstMessage({ name: "shared stream", kind: "page", open: following(shared) }),
  { name: "HTTP pull", kind: "durable", open: openPull },
];
