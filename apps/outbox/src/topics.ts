import { defineTopic, type ValueOf } from "@pulsewire/protocol/topics";
import { z } from "zod";

export const orderValidator = z.object({ id: z.string().regex(/^[\w-]{1,64}$/), cents: z.int32().positive() });

export const ordersTopic = defineTopic({ name: "placed-orders", validator: orderValidator, key: (order) => order.id });
export type Order = ValueOf<typeof ordersTopic>;
