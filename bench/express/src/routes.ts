import { PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import express, { type Express } from "express";
import { orders } from "./channels/orders.ts";

/** Each route runs in its own process. */
export const ROUTES = [
  "publish",
  "by-hand",
  "definition",
  "definition-by-hand",
  "middleware",
  "nothing",
  "keys",
  "mixed-keys",
] as const;
export type Route = (typeof ROUTES)[number];

const TOPIC = "persistent://public/default/bench-express";

/** Creates an app that serves `POST /` with the given implementation. All return the same response shape. */
export async function createApp(route: Route, serviceUrl: string): Promise<Express> {
  const app = express();
  switch (route) {
    case "publish": {
      app.post("/", express.json(), createPulsar({ serviceUrl }).publish({ topic: TOPIC }));
      return app;
    }
    case "keys":
    case "mixed-keys": {
      const pulsar = createPulsar({ serviceUrl, producer: route === "keys" ? {} : { batchingType: "MixedKeys" } });
      let count = 0;
      app.post("/", express.json(), pulsar.publish({ topic: TOPIC, key: () => String(count++ % 1000) }));
      return app;
    }
    case "by-hand": {
      const client = new PulsarClient({ serviceUrl });
      const producer = await client.createProducer({ topic: TOPIC });
      app.post("/", express.json(), async (request, response) => {
        const messageId = await producer.send({
          value: Buffer.from(JSON.stringify(request.body)),
          properties: { "content-type": request.get("content-type") ?? "" },
        });
        response.status(202).json({ messageId: messageId.toString(), topic: TOPIC });
      });
      return app;
    }
    case "definition": {
      app.post("/", express.json(), createPulsar({ serviceUrl }).publish({ topic: orders }));
      return app;
    }
    case "definition-by-hand": {
      // The producer validates, sets the key and keeps keys in separate batches, as the route does.
      const producer = await new PulsarClient({ serviceUrl }).createProducer({ topic: orders });
      app.post("/", express.json(), async (request, response) => {
        const messageId = await producer.send({
          value: request.body,
          properties: { "content-type": request.get("content-type") ?? "" },
        });
        response.status(202).json({ messageId: messageId.toString(), topic: producer.topic });
      });
      return app;
    }
    case "middleware":
      app.use(createPulsar({ serviceUrl }).middleware());
      return withNoopRoute(app);
    case "nothing":
      return withNoopRoute(app);
  }
}

function withNoopRoute(app: Express): Express {
  app.post("/", express.json(), (_, response) => {
    // Responds in bursts, like a route that awaits receipts. Otherwise the server pays for waking the load generator for
    // every second response, which costs about as much as publishing.
    setImmediate(() => response.status(202).json({ messageId: "12:345:-1", topic: TOPIC }));
  });
  return app;
}
