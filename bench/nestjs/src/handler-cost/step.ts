// Handles a backlog and prints the cost. Runs through `--eval`, so that it can import another checkout's packages.
import "reflect-metadata";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { type CustomTransportStrategy, EventPattern, Payload, Server } from "@nestjs/microservices";
import { measureHeapTraffic } from "@pulsewire/bench-client/heap-traffic";
import { PulsarClient, Schema } from "@pulsewire/client";
import { PulsarServer } from "@pulsewire/nestjs";

export interface Step {
  /** `wrapper` is a worker that calls the function which Nest gives to a transport. */
  readonly kind: "worker" | "wrapper" | "transport";
  readonly serviceUrl: string;
  readonly topic: string;
  readonly messages: number;
}

export interface HandlerCost {
  readonly cpuUs: number;
  readonly allocatedBytes: number;
}

const WARM_UP_MESSAGES = 200_000;
const { kind, serviceUrl, topic, messages } = JSON.parse(process.argv[1] ?? "") as Step;
const options = {
  subscription: `${kind}-${process.pid}`,
  subscriptionInitialPosition: "Earliest",
  concurrency: 100,
} as const;
let handled = 0;
let warm: NodeJS.CpuUsage | undefined;
let heapTraffic: ReturnType<typeof measureHeapTraffic> | undefined;

function onValue(value: unknown): void {
  if (typeof value !== "object" || value === null) throw new Error("a message has no value");
  handled += 1;
  if (handled === WARM_UP_MESSAGES) [heapTraffic, warm] = [measureHeapTraffic(), process.cpuUsage()];
  if (handled < messages) return;
  const { user, system } = process.cpuUsage(warm);
  const count = messages - WARM_UP_MESSAGES;
  const cost: HandlerCost = {
    cpuUs: (user + system) / count,
    allocatedBytes: (heapTraffic?.().allocatedBytes ?? Number.NaN) / count,
  };
  console.log(JSON.stringify(cost));
  process.exit(0);
}

function startWorker(handler: (value: unknown, context: unknown) => unknown): Promise<unknown> {
  return new PulsarClient({ serviceUrl }).createWorker({ ...options, topic, schema: Schema.json(), handler });
}

/** The least that a transport can do. */
class WorkerServer extends Server implements CustomTransportStrategy {
  async listen(onListening: () => void): Promise<void> {
    const handler = this.getHandlerByPattern(topic);
    if (handler === null) throw new Error("Nest has registered no handler");
    await startWorker(handler);
    onListening();
  }

  close(): void {}

  on(): void {}

  unwrap(): never {
    throw new Error("this transport has no client to return");
  }
}

class Orders {
  handle(order: unknown): void {
    onValue(order);
  }
}

// oxlint-disable-next-line typescript/no-extraneous-class -- Nest needs a class
class OrdersModule {}

// Node strips types, but does not compile decorators.
Payload()(Orders.prototype, "handle", 0);
EventPattern<string>(topic)(Orders.prototype, "handle", {
  ...Object.getOwnPropertyDescriptor(Orders.prototype, "handle"),
});
Controller()(Orders);
Module({ controllers: [Orders] })(OrdersModule);

if (kind === "worker") await startWorker(onValue);
else {
  const strategy = kind === "wrapper" ? new WorkerServer() : new PulsarServer({ ...options, client: { serviceUrl } });
  await (await NestFactory.createMicroservice(OrdersModule, { strategy, logger: ["error"] })).listen();
}
