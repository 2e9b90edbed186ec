import { once } from "node:events";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar, type ExpressPulsar } from "@pulsewire/express";
import express, { type RequestHandler } from "express";
import { WebSocket } from "ws";
import { connectTo } from "../simulation/http-connection.ts";
import { answerRequests } from "./nest-parts.ts";
import { ORDER, orders, type Part, price, probeRegularly, type Stage, SUBSCRIPTION } from "./stage.ts";

type Route = (pulsar: ExpressPulsar) => RequestHandler;

function serve({ client, onClose }: Stage, route?: Route): { pulsar: ExpressPulsar; server: Server } {
  const pulsar = createPulsar({ client });
  onClose(() => pulsar.close());
  const app = express().use(express.json());
  if (route !== undefined) app.use(route(pulsar));
  return { pulsar, server: createServer(app) };
}

/** Resolves once the response has begun, and rejects unless it is a success. */
async function call(server: Server, path: string, body?: object): Promise<true> {
  const method = body === undefined ? "GET" : "POST";
  const headers = { "Content-Type": "application/json", "Idempotency-Key": "1" };
  const sent = request({ path, method, headers, createConnection: () => connectTo(server) }).end(JSON.stringify(body));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  if (Number(response.statusCode) >= 300) throw new Error(`${method} ${path} returned ${response.statusCode}`);
  response.resume();
  return true;
}

function posted(route: Route, path = "/"): Part {
  return (stage) => call(serve(stage, route).server, path, ORDER);
}

function probed(route: Route): Part {
  return async (stage) => {
    const { server } = serve(stage, route);
    probeRegularly(stage, () => call(server, "/"));
  };
}

function streams(count: number, route: Route): Part {
  return async (stage) => {
    const { server } = serve(stage, route);
    for (let page = 0; page < count; page++) await call(server, "/");
  };
}

function sessions(count: number, kind: "reader" | "consumer" | "producer"): Part {
  return async (stage) => {
    const { pulsar, server } = serve(stage);
    pulsar.websocket({ allowTopics: [{ topic: orders, publish: true, subscriptions: [SUBSCRIPTION] }] }).attach(server);
    const path = `/ws/v2/${kind}/persistent/public/default/orders${kind === "consumer" ? `/${SUBSCRIPTION}` : ""}`;
    for (let page = 0; page < count; page++) {
      const socket = new WebSocket(`ws://127.0.0.1${path}`, { createConnection: () => connectTo(server) });
      await once(socket, "open");
      stage.onClose(() => {
        if (socket.readyState !== WebSocket.OPEN) throw new Error("the session has ended while it was idle");
      });
    }
  };
}

export const expressParts = {
  "Express publish route after a request": posted((pulsar) => pulsar.publish({ topic: orders })),
  "Express route with idempotency after a request": posted((pulsar) =>
    pulsar.publish({ topic: orders, idempotency: { match: "request", scope: () => "ada" } }),
  ),
  "Express route with a caller after a request": async (stage) => {
    await answerRequests(stage);
    const caller = createCaller({ client: stage.client });
    await posted(
      () =>
        async ({ body }, response) =>
          void response.json(await caller.requestFrom(price, body)),
    )(stage);
  },
  "Express pull route after a request": posted(
    (pulsar) => pulsar.pull({ allow: [{ topic: orders, subscription: SUBSCRIPTION }] }),
    `/${SUBSCRIPTION}?waitMs=0`,
  ),
  "Express liveness()": probed((pulsar) => pulsar.liveness()),
  "Express readiness()": probed((pulsar) => pulsar.readiness()),
  "Express readiness() with checkRoutes": probed((pulsar) => {
    pulsar.publish({ topic: orders });
    pulsar.sse({ topic: orders });
    return pulsar.readiness({ checkRoutes: true });
  }),
  "event stream": streams(1, (pulsar) => pulsar.sse({ topic: orders })),
  "10 shared event streams": streams(10, (pulsar) => pulsar.sse.shared({ topic: orders })),
  "10 WebSocket readers": sessions(10, "reader"),
  "WebSocket consumer": sessions(1, "consumer"),
  "WebSocket producer": sessions(1, "producer"),
} satisfies Record<string, Part>;
