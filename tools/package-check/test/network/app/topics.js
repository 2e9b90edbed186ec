import { defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";

export const orders = defineTopic({
  name: "orders",
  validator: z.object({ id: z.int(), customer: z.string(), placedAt: z.date() }),
  key: (order) => order.customer,
});

/** @param {number} id */
export const createOrder = (id) => ({ id, customer: `customer-${id % 7}`, placedAt: new Date() });
