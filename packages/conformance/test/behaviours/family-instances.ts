import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import type { WorkerSettings } from "@pulsewire/client";
import { type PulsarContext, PulsarEvent } from "@pulsewire/nestjs";
import { defineTopic, type TopicDefinition, type TopicFamily } from "@pulsewire/protocol/topics";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";

export type Context = BehaviourContext<BehaviourBroker>;
type Settings = Partial<
  Pick<
    WorkerSettings,
    "subscription" | "ordering" | "retry" | "concurrency" | "circuitBreaker" | "deadLetter" | "maxMessagesPerSecond"
  >
> & { readonly consumer?: { readonly receiverQueueSizeBytes: number } };

export const Job = z.object({ tenant: z.string(), id: z.int() });
export type Job = z.infer<typeof Job>;
type Handler = (job: Job, call: { readonly attempt: number; readonly signal: AbortSignal }) => unknown;

export interface Instance {
  close(): Promise<void>;
  /** The text of each warning and error. */
  readonly logged: string[];
  /** The text of each line that the client logs as info. */
  readonly notes: string[];
  /** Counts refusals. */
  isHealthy(): Promise<boolean>;
  isReady(): Promise<boolean>;
}

export function familyOf({ topic: name }: Pick<Context, "topic">): TopicFamily<Job, Job> {
  return defineTopic({ name, validator: Job, topicPer: { of: (job) => job.tenant, subscription: "s" } });
}

function connect(context: Context) {
  const [logged, notes]: [string[], string[]] = [[], []];
  const info = (text: string): void => void notes.push(text);
  const log = (text: string): void => void logged.push(text);
  const client = context.connect({ logger: { debug() {}, info, warn: log, error: log } });
  const isHealthy = async () => (await client.checkHealth({ countRefusals: true })).isHealthy;
  return {
    client,
    log,
    probes: { logged, notes, isHealthy, isReady: async () => (await client.checkReadiness()).isReady },
  };
}

export const familyInstances = {
  "a worker": async (context: Context, settings: Settings, handler: Handler): Promise<Instance> => {
    const { client, probes } = connect(context);
    const worker = await client.createWorker({ ...settings, topic: familyOf(context), handler });
    return { close: () => worker.close(), ...probes };
  },
  "a Nest handler": async (context: Context, settings: Settings, handler: Handler): Promise<Instance> => {
    @Controller()
    class Jobs {
      @PulsarEvent(familyOf(context), settings)
      run(@Payload() job: Job, @Ctx() call: PulsarContext): unknown {
        return handler(job, { attempt: call.getAttempt(), signal: call.signal });
      }
    }
    const { client, log, probes } = connect(context);
    // The server's subscription and dead letter topic are for its other handlers.
    const options = { client, retry: {}, deadLetter: { topic: `${context.topic}-all` } };
    const { app, server } = await startNestService(context, [Jobs], options);
    app.useLogger({ log() {}, warn: log, error: log });
    return { close: () => server.close(), ...probes };
  },
};

/** Sends jobs with the ids from 0, to the tenant's topic unless another is given. */
export async function sendJobs(
  context: Context,
  tenant: string,
  ids: number | readonly number[],
  topic: TopicDefinition<Job, Job> = familyOf(context).for(tenant),
): Promise<void> {
  const client = context.connect();
  const producer = await client.createProducer({ topic, initialSubscriptionName: "s", blockIfQueueFull: true });
  const all = typeof ids === "number" ? Array.from({ length: ids }, (_, id) => id) : ids;
  await producer.sendMany(all.map((id) => ({ value: { tenant, id } })));
  await client.close();
}
