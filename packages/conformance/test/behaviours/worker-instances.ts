import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { Schema, type WorkerSettings } from "@pulsewire/client";
import { type PulsarContext, PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";

type Context = BehaviourContext<BehaviourBroker>;
type Settings = Pick<WorkerSettings, "ordering" | "retry" | "circuitBreaker" | "maxCrashes" | "shareWork">;
export type Handler = (
  value: string,
  call: { readonly id: string; readonly signal: AbortSignal; readonly attempt: number },
) => unknown;

export const SOON = { timeout: 20_000 };
const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };
const common = { subscription: "s", schema: Schema.string, concurrency: 1 } as const;

export const instances = {
  "a worker": (context: Context, settings: Settings, handler: Handler) =>
    context.connect(quiet).createWorker({ ...common, ...settings, topic: context.topic, handler }),
  "a Nest handler": async (context: Context, settings: Settings, handler: Handler) => {
    @Controller()
    class Accounts {
      @PulsarEvent(context.topic, { ...common, ...settings })
      update(@Payload() value: string, @Ctx() call: PulsarContext): unknown {
        return handler(value, { id: call.id, signal: call.signal, attempt: call.getAttempt() });
      }
    }
    return (await startNestService(context, [Accounts], { retry: {} })).server;
  },
};

/** Sends each list as one batch. A value's first letter is its key. */
export async function send(
  { connect, topic }: Pick<Context, "connect" | "topic">,
  ...batches: string[][]
): Promise<void> {
  const producer = await connect().createProducer({
    topic,
    schema: Schema.string,
    batchingType: "MixedKeys",
    batchingMaxPublishDelayMs: 60_000,
  });
  for (const values of batches) {
    await Promise.all([...values.map((value) => producer.send({ key: value.slice(0, 1), value })), producer.flush()]);
  }
}

export function untilHandled(context: Context): Promise<void> {
  return expect.poll(() => backlogOf(context, context.topic, "s"), SOON).toBe(0);
}
