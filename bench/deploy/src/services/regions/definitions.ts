import { defineRequest, defineTopic, type RequestDefinition, type TopicDefinition } from "@pulsewire/protocol/topics";
import { z } from "zod";
import type { Update } from "../contract.ts";

export const NAMESPACE = "public/shop";

const validator = z.object({ key: z.string(), version: z.int() });

export const orders: TopicDefinition<Update, Update> = defineTopic({ name: `${NAMESPACE}/orders`, validator });
export const tasks: TopicDefinition<Update, Update> = defineTopic({ name: `${NAMESPACE}/task-changes`, validator });
export const price: RequestDefinition<Update, Update, string, string> = defineRequest({
  name: `${NAMESPACE}/orders.price`,
  validator,
  reply: z.string(),
});
