import {
  type ArgumentsHost,
  BadRequestException,
  type CallHandler,
  Controller,
  type ExecutionContext,
  Inject,
  Injectable,
  Module,
  type PipeTransform,
  Scope,
} from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { CONTEXT, Ctx, Payload, RpcException } from "@nestjs/microservices";
import type { MessageId } from "@pulsewire/client";
import { map, type Observable, throwError } from "rxjs";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  type PulsarBatchContext,
  type PulsarContext,
  PulsarEvent,
  PulsarKey,
  PulsarMessageId,
  PulsarModule,
  PulsarProperty,
  PulsarRecord,
  PulsarRequest,
  PulsarServer,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

/** Records guard calls. */
const log: string[] = [];
const noteOf = (execution: ExecutionContext): string => execution.switchToRpc().getContext<PulsarContext>().getTopic();

const guard = {
  canActivate: (execution: ExecutionContext): boolean => {
    log.push(`guard of ${execution.getClass().name} ${noteOf(execution).split("/").at(-1)}`);
    return execution.switchToRpc().getData<unknown>() !== "forbidden";
  },
};
const interceptor = {
  intercept: (_: ExecutionContext, next: CallHandler): Observable<unknown> =>
    next.handle().pipe(map((value: string) => `intercepted ${value}`)),
};
const pipe: PipeTransform = {
  transform: (value: unknown, { type }) => {
    if (type === "body" && value === "malformed") throw new BadRequestException("malformed, says the pipe");
    return typeof value === "string" && type === "body" ? value.toUpperCase() : value;
  },
};
const filter = {
  catch: (error: Error, host: ArgumentsHost): Observable<never> =>
    throwError(() => ({ seen: error.message, topic: host.switchToRpc().getContext<PulsarContext>().getTopic() })),
};

@Controller()
class Greetings {
  @PulsarRequest("greet")
  greet(@Payload() name: string): string {
    if (name === "NOBODY") throw new RpcException("there is nobody");
    return `hello ${name}`;
  }
}

it("applies global guards, interceptors, pipes and filters, in a microservice and in a hybrid application", async () => {
  @Module({ imports: [PulsarModule.forRoot({ client: pulsar.client })], controllers: [Greetings] })
  class AppModule {}

  const serverOf = (subscription: string): PulsarServer => new PulsarServer({ client: pulsar.client, subscription });
  const microservice = async () => {
    const app = await NestFactory.createMicroservice(AppModule, { strategy: serverOf("greeter"), logger: false });
    app.useGlobalGuards(guard).useGlobalInterceptors(interceptor).useGlobalPipes(pipe).useGlobalFilters(filter);
    await app.listen();
    return app;
  };
  const hybrid = async () => {
    const app = await NestFactory.create(AppModule, { logger: false });
    app.useGlobalGuards(guard).useGlobalInterceptors(interceptor).useGlobalPipes(pipe).useGlobalFilters(filter);
    app.connectMicroservice({ strategy: serverOf("greeter") }, { inheritAppConfig: true });
    await app.startAllMicroservices();
    return app;
  };
  for (const start of [microservice, hybrid]) {
    log.length = 0;
    const app = await start();
    const topic = "persistent://public/default/greet";
    expect(await pulsar.send("greet", "ada")).toBe("intercepted hello ADA");
    await expect(pulsar.send("greet", "nobody")).rejects.toEqual({ seen: "there is nobody", topic });
    await expect(pulsar.send("greet", "malformed")).rejects.toEqual({ seen: "malformed, says the pipe", topic });
    await expect(pulsar.send("greet", "forbidden")).rejects.toEqual({ seen: "Forbidden resource", topic });
    expect(log).toEqual(Array.from({ length: 4 }, () => "guard of Greetings greet"));
    await app.close();
  }
});

it("creates a request-scoped provider per message and injects its context", async () => {
  const seen: unknown[] = [];

  @Injectable({ scope: Scope.REQUEST })
  class Tenant {
    readonly name: string | undefined;

    constructor(@Inject(CONTEXT) { context }: { context: PulsarContext }) {
      this.name = context.getProperty("tenant");
    }
  }
  @Controller()
  class Invoices {
    readonly #tenant: Tenant;

    constructor(@Inject(Tenant) tenant: Tenant) {
      this.#tenant = tenant;
    }

    @PulsarEvent("invoices")
    handle(@Payload() invoice: number): void {
      seen.push([invoice, this.#tenant.name]);
    }
  }
  @Module({ controllers: [Invoices], providers: [Tenant] })
  class AppModule {}

  const strategy = new PulsarServer({ client: pulsar.client, subscription: "books", concurrency: 1 });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  await pulsar.emit("invoices", new PulsarRecord(1, { properties: { tenant: "north" } }));
  await pulsar.emit("invoices", new PulsarRecord(2, { properties: { tenant: "south" } }));
  await pulsar.waitUntilHandled("invoices");
  expect(seen).toEqual([
    [1, "north"],
    [2, "south"],
  ]);
  await app.close();
});

it("injects message fields into the parameters of single and batch handlers", async () => {
  const seen: unknown[] = [];

  @Controller()
  class Readings {
    @PulsarEvent("readings")
    one(
      @PulsarKey() room: string | undefined,
      @PulsarProperty("unit") unit: string | undefined,
      @PulsarMessageId() id: MessageId,
      @Payload() value: number,
    ): void {
      seen.push([room, unit, id.entryId >= 0n, value]);
    }

    @PulsarEvent("readings", { subscription: "archive", batch: { maxMessages: 2, maxWaitMs: 60_000 } })
    several(
      @PulsarKey() rooms: (string | undefined)[],
      @PulsarProperty("unit") units: (string | undefined)[],
      @Ctx() context: PulsarBatchContext,
    ): void {
      seen.push([rooms, units, context.getContexts().length]);
    }
  }
  @Module({ controllers: [Readings] })
  class AppModule {}

  const strategy = new PulsarServer({ client: pulsar.client, subscription: "display", concurrency: 1 });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  await pulsar.emit("readings", new PulsarRecord(21.5, { key: "kitchen", properties: { unit: "C" } }));
  await pulsar.emit("readings", 19);
  await pulsar.waitUntilHandled("readings");
  expect(seen).toHaveLength(3);
  expect(seen).toContainEqual(["kitchen", "C", true, 21.5]);
  expect(seen).toContainEqual([undefined, undefined, true, 19]);
  expect(seen).toContainEqual([["kitchen", undefined], ["C", undefined], 2]);
  await app.close();
});
