// Express publishes a payment, a hybrid turns it into a receipt in a transaction, and a worker handles the receipt.
import { defineRequest, defineTopic, type RequestDefinition, type TopicDefinition } from "@pulsewire/protocol/topics";
import { z } from "zod";
import type { Update } from "../contract.ts";

interface Query {
  readonly key: string;
}

const update = z.object({ key: z.string(), version: z.int() });
const query = z.object({ key: z.string() });

export const payments: TopicDefinition<Update, Update> = defineTopic({ name: "payments", validator: update });
/** A receipt's version is the attempt that published it. */
export const receipts: TopicDefinition<Update, Update> = defineTopic({ name: "receipts", validator: update });

export const fee: RequestDefinition<Query, Query, string, string> = defineRequest({
  name: "payments.fee",
  validator: query,
  reply: z.string(),
});
/** Replies until the caller cancels. */
export const progress: RequestDefinition<Query, Query, number, number> = defineRequest({
  name: "payments.progress",
  validator: query,
  reply: z.int(),
});
