import { type Producer, Schema } from "@pulsewire/client";
import type { ErrorRequestHandler, Request, RequestHandler } from "express";
import type { ExpressPulsar, PublishResult, RequestPulsar } from "../src/index.ts";

/** Compiles for equal types only. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
declare function same<A, B>(isSame: Same<A, B>): void;
declare const pulsar: ExpressPulsar;

same<Request["pulsar"], RequestPulsar>(true);

export const typed: RequestHandler<{ id: string }, PublishResult, { amount: number }> = async (request, response) => {
  const result = await request.pulsar.publish("orders", request.body, { key: request.params.id }, { timeoutMs: 100 });
  same<typeof result, PublishResult>(true);
  const producer = await request.pulsar.producer("orders");
  same<(typeof producer)["send"], Producer<Uint8Array>["send"]>(true);
  await producer.sendMany([{ value: Buffer.from("a") }]);
  const reader = await request.pulsar.reader({ topic: "orders", startMessageId: "latest", schema: Schema.int64 });
  same<Awaited<ReturnType<typeof reader.readNext>>["value"], bigint | null>(true);
  // @ts-expect-error a producer option, not a message option
  await request.pulsar.publish("orders", {}, { sendTimeoutMs: 1 });
  response.json(result);
};

export const handlers: RequestHandler[] = [
  pulsar.middleware(),
  pulsar.publish({ topic: ({ params }) => String(params["topic"]), schema: Schema.string, allowTopics: ["a"] }),
  pulsar.sse({ topic: ["a", "b"] }),
  pulsar.sse.shared({ topic: "a" }),
  pulsar.readiness(),
];
export const errors: ErrorRequestHandler = pulsar.errorHandler();

// @ts-expect-error a topic is required
pulsar.publish({});
// @ts-expect-error not a success status
pulsar.publish({ topic: "a", status: 404 });
pulsar.sse.shared({ topic: "a", from: "earliest" });
