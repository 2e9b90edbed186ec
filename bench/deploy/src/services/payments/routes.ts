import { type CallerOptions, createCaller } from "@pulsewire/client/requests";
import type { ExpressPulsar, PublishOptions } from "@pulsewire/express";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import express, { type Express } from "express";
import { PROGRESS_STEPS } from "../contract.ts";
import { fee, payments, progress } from "./definitions.ts";

// Apache Pulsar can commit a batched message twice.
export const paymentsRoute: PublishOptions<TopicDefinition> = { topic: payments, batchingEnabled: false };
export const callerOptions: Omit<CallerOptions, "client"> = { replyTopic: "api-replies", checkRoutes: [fee, progress] };

export function addPaymentRoutes(app: Express, pulsar: ExpressPulsar): void {
  const caller = createCaller({ ...callerOptions, client: pulsar.client });
  app.post("/payments", express.json(), pulsar.publish(paymentsRoute));
  app.get("/fee/:key", async ({ params: { key } }, response) => {
    response.send(await caller.requestFrom(fee, { key }));
  });
  app.get("/progress/:key", async ({ params: { key } }, response) => {
    const steps: number[] = [];
    for await (const step of caller.streamFrom(progress, { key })) {
      if (steps.push(step) === PROGRESS_STEPS) break;
    }
    response.json(steps);
  });
}
