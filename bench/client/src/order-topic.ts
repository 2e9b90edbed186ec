import type * as Topics from "@pulsewire/protocol/topics";
import { z } from "zod";
import type { Job } from "./job.ts";

const ORDER_VALIDATOR: z.ZodType<{ customerId: string }> = z.object({
  // The Java client omits a field that is null.
  coupon: z.string().nullish(),
  createdAt: z.int(),
  currency: z.string(),
  customerId: z.string(),
  id: z.string(),
  items: z.array(z.object({ priceCents: z.int(), quantity: z.int(), sku: z.string(), title: z.string() })),
  status: z.enum(["PLACED", "PAID", "SHIPPED"]),
  total: z.number(),
});

export function defineOrders(
  { defineTopic }: typeof Topics,
  { topic, definition, keyGroups, hashingScheme, compilesValidator }: Job,
): Topics.TopicDefinition<unknown> {
  const options = { name: topic, validator: compilesValidator ? z.compile(ORDER_VALIDATOR) : ORDER_VALIDATOR };
  return definition === "keyed"
    ? defineTopic({ ...options, key: (order) => order.customerId, keyGroups, ...(hashingScheme && { hashingScheme }) })
    : defineTopic(options);
}
