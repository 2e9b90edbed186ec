import { z } from "zod";

export const ordersTopic = "placed-orders";

export interface Order {
  readonly id: string;
  readonly cents: number;
}

export const orderSchema: z.ZodType<Order> = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/),
  cents: z.int32().positive(),
});
