// `pulsewire apply` reads this file once for each cluster.
import { type ClusterDeclaration, callerTopics, producerTopics, workerTopics } from "@pulsewire/admin";
import { publishTopics, sseTopics } from "@pulsewire/express";
import { moduleTopics } from "@pulsewire/nestjs/admin";
import { PARTITIONS } from "../contract.ts";
import { orders, tasks } from "./definitions.ts";
import { AppModule, moduleOptions } from "./hybrid-module.ts";
import { billingWorker, callerOptions, ordersRoute, tasksRoute } from "./options.ts";

const cluster: ClusterDeclaration = {
  express: [
    publishTopics(ordersRoute),
    producerTopics({ topic: tasks }),
    sseTopics(tasksRoute),
    callerTopics(callerOptions),
    { topic: orders, partitions: PARTITIONS },
    { topic: tasks, partitions: PARTITIONS, retentionMs: 3_600_000 },
  ],
  hybrid: moduleTopics(AppModule, moduleOptions),
  worker: workerTopics(billingWorker),
};

export default cluster;
