import "../exit-with-parent.ts";
import { PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import express from "express";
import type { Update } from "../contract.ts";
import { port } from "../settings.ts";
import { append } from "../store.ts";
import { price, tasks } from "./definitions.ts";
import { clientOptions, switchOnInput } from "./failover.ts";
import { callerOptions, ordersRoute, tasksRoute } from "./options.ts";

const client = new PulsarClient(clientOptions);
switchOnInput(client);
const pulsar = createPulsar({ client });
const caller = createCaller({ ...callerOptions, client });
const producer = await client.createProducer({ topic: tasks });

const app = express();
app.get("/readyz", pulsar.readiness({ checkRoutes: true }));
app.post("/orders", express.json(), pulsar.publish(ordersRoute));
app.post("/prices", express.json(), async ({ body }, response) => {
  response.send(await caller.requestFrom(price, body as Update));
});
app.get("/tasks", pulsar.sse.shared(tasksRoute));
app.post("/tasks", express.json(), async ({ body }, response) => {
  append("tasks", body as Update, "written");
  await producer.send({ value: body as Update });
  response.sendStatus(204);
});
app.use(pulsar.errorHandler());
app.listen(port, "127.0.0.1");
