import { defineTopic, type ValueOf } from "@pulsewire/protocol/topics";
import { z } from "zod";

export const orderValidator = z.object({
  id: z.string("must be 1 to 64 characters from A-Z, a-z, 0-9, _ and -").regex(/^[\w-]{1,64}$/),
  cents: z.int32("must be a whole number from 1 to 2147483647").positive(),
});

export const ordersTopic = defineTopic({ name: "placed-orders", validator: orderValidator, key: (order) => order.id });
export type Order = ValueOf<typeof ordersTopic>;

/** The whole state of a customer's order after each change. The page imports this file too. */
export const updatesTopic = defineTopic({
  name: "order-updates",
  validator: orderValidator.extend({
    customer: z.string(),
    status: z.enum(["placed", "billed"]),
    /** Grows with each change, so that the page can ignore an older state. */
    version: z.int(),
  }),
  key: (order) => order.id,
});
export type OrderState = ValueOf<typeof updatesTopic>;
