// Follows docs/express.md. Set no option here that the guides don't show.
import { createPulsar } from "@pulsewire/express";
import express from "express";
import { LAME_DUCK_MS, type Update } from "./contract.ts";
import { authentication, schema, settings } from "./settings.ts";

const pulsar = createPulsar({ serviceUrl: settings.serviceUrl, clientOptions: { authentication } });
const app = express();
app.get("/readyz", pulsar.readiness({ checkRoutes: true }));
app.post(
  "/orders",
  express.json(),
  pulsar.publish({ topic: "orders", schema, key: ({ body }) => (body as Update).key }),
);
app.post("/jobs", express.json(), pulsar.publish({ topic: "jobs" }));
pulsar.gracefulShutdown(app.listen(settings.port, "127.0.0.1"), { lameDuckMs: LAME_DUCK_MS });
