// The options of Express and the worker. They follow the guides, so set no option here that the guides don't show.
import { setTimeout as sleep } from "node:timers/promises";
import { Schema, type WorkerOptions } from "@pulsewire/client";
import type { PublishOptions } from "@pulsewire/express";
import type { Update } from "./contract.ts";
import { schema } from "./settings.ts";
import { durationMsOf, store } from "./store.ts";

export const ordersRoute: PublishOptions = { topic: "orders", schema, key: ({ body }) => (body as Update).key };
export const jobsRoute: PublishOptions = { topic: "jobs" };

export const invoicesWorker: WorkerOptions<Update> & { readonly allowNull?: false } = {
  topic: "invoices",
  subscription: "billing",
  schema: schema ?? Schema.json<Update>(),
  ordering: "key",
  concurrency: 8,
  handler: (update) => store("invoices", update, () => sleep(durationMsOf(update))),
};
