// Follows the Express guides. Set no option here that the guides don't show.
import "./exit-with-parent.ts";
import { createPulsar } from "@pulsewire/express";
import express from "express";
import { LAME_DUCK_MS } from "./contract.ts";
import { jobsRoute, ordersRoute } from "./options.ts";
import { authentication, port, settings } from "./settings.ts";

const pulsar = createPulsar({ serviceUrl: settings.serviceUrl, clientOptions: { authentication } });
const app = express();
app.get("/readyz", pulsar.readiness({ checkRoutes: true }));
app.post("/orders", express.json(), pulsar.publish(ordersRoute));
app.post("/jobs", express.json(), pulsar.publish(jobsRoute));
if (settings.isLockedDown) {
  const { addPaymentRoutes } = await import("./payments/routes.ts");
  addPaymentRoutes(app, pulsar);
}
pulsar.gracefulShutdown(app.listen(port, "127.0.0.1"), { lameDuckMs: LAME_DUCK_MS });
