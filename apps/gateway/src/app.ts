import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import type { Caller } from "@pulsewire/client/requests";
import { type ExpressPulsar, HttpProblem } from "@pulsewire/express";
import { alertsTopic, summaryRequest, telemetryTopic } from "@pulsewire/messages";
import express, { type Express } from "express";
import { z } from "zod";
import { findStarts } from "./find-starts.ts";

const dashboard = dirname(fileURLToPath(import.meta.resolve("@pulsewire/dashboard/index.html")));

/** A user-submitted alert. The server sets the timestamp. */
const report = z
  .object({ host: z.string().trim().min(1).max(100), text: z.string().trim().min(1).max(500) })
  .transform((alert) => ({ ...alert, at: Date.now() }));

export function createApp(pulsar: ExpressPulsar, caller: Caller): Express {
  const app = express();
  app.disable("x-powered-by");
  app.use((_request, response, next) => {
    response.set("Content-Security-Policy", "default-src 'self'; style-src 'self' 'unsafe-inline'");
    next();
  });
  app.use(express.static(dashboard));

  app.post("/api/alerts", express.json({ limit: "10kb" }), pulsar.publish({ topic: alertsTopic, validate: report }));
  // Streams new alerts as server-sent events. Add ?from=2030-01-31T12:00:00Z to start in the past.
  app.get("/api/alerts", pulsar.sse({ topic: alertsTopic }));
  // WebSocket readers can only start from a message id, so translate the timestamp.
  app.get("/api/telemetry/starts", async ({ query }, response) => {
    const from = Number(query["from"]);
    if (!Number.isSafeInteger(from) || from < 0)
      throw new HttpProblem(400, "INVALID_TIME", "from must be a time in epoch milliseconds");
    response.json(await findStarts(pulsar.client, telemetryTopic.name, from));
  });

  app.get("/api/summary", async (_request, response) => {
    response.json(await caller.requestFrom(summaryRequest, undefined));
  });

  app.get("/livez", pulsar.liveness());
  app.get("/readyz", pulsar.readiness({ checkRoutes: true }));
  app.use(pulsar.errorHandler());
  return app;
}
