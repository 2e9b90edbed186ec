// The file of `pulsewire plan` and `pulsewire apply`. Each service has the role of the same name.
import { type ClusterDeclaration, callerTopics, readerTopics, workerTopics } from "@pulsewire/admin";
import { publishTopics } from "@pulsewire/express";
import { moduleTopics } from "@pulsewire/nestjs/admin";
import { PARTITIONS } from "./contract.ts";
import { AppModule, moduleOptions } from "./hybrid-module.ts";
import { invoicesWorker, jobsRoute, ordersRoute } from "./options.ts";
import { receiptsWorker } from "./payments/receipts-worker.ts";
import { callerOptions, paymentsRoute } from "./payments/routes.ts";

const UNDER_LOAD = ["orders", "invoices", "jobs", "orders.price", "orders.history", "shop-replies"];

const cluster: ClusterDeclaration = {
  express: [
    publishTopics(ordersRoute),
    publishTopics(jobsRoute),
    publishTopics(paymentsRoute),
    callerTopics(callerOptions),
  ],
  hybrid: [moduleTopics(AppModule, moduleOptions), UNDER_LOAD.map((topic) => ({ topic, partitions: PARTITIONS }))],
  worker: [workerTopics(invoicesWorker), workerTopics(receiptsWorker)],
  // The test reads with this role.
  auditor: readerTopics({ topics: ["receipts-mailer-RETRY", "receipts-mailer-DLQ"] }),
};

export default cluster;
