import { Controller } from "@nestjs/common";
import { context as activeContext, SpanStatusCode, trace } from "@opentelemetry/api";
import type { ReadableSpan } from "@opentelemetry/sdk-trace-node";
import { type PulsarClientProxy, PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { connectNestClient, fastRetry, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { recordSpans } from "../../../src/suite/recorded-spans.ts";

const currentTrace = (): string | undefined => trace.getActiveSpan()?.spanContext().traceId;

onEachBroker("a trace", (behaviour) => {
  behaviour("propagates from a request to its handler and to the events that it emits", async (context) => {
    recordSpans(context);
    const [requests, events] = [context.topic, context.newTopic()];
    const seen: (string | undefined)[] = [];
    const client: PulsarClientProxy = connectNestClient(context);

    @Controller()
    class Orders {
      @PulsarRequest(requests)
      async order(): Promise<string> {
        seen.push(currentTrace());
        await firstValueFrom(client.emit(events, "ordered"));
        return "thank you";
      }

      @PulsarEvent(events)
      onOrdered(): void {
        seen.push(currentTrace());
      }
    }
    await startNestService(context, [Orders]);
    const span = trace.getTracer("test").startSpan("purchase");
    const inSpan = trace.setSpan(activeContext.active(), span);
    await activeContext.with(inSpan, () => firstValueFrom(client.send(requests, "apples")));
    span.end();
    await expect.poll(() => seen.length, { timeout: 20_000 }).toBe(2);
    expect(seen).toEqual([span.spanContext().traceId, span.spanContext().traceId]);
  });

  behaviour("records handler failures and continues from the first event of a batch", async (context) => {
    const { takeSpans } = recordSpans(context);
    const [single, several] = [context.topic, context.newTopic()];
    const inBatch: (string | undefined)[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(single, { retry: { ...fastRetry, maxAttempts: 1 } })
      fail(): void {
        throw new RangeError("no such order");
      }

      @PulsarEvent(several, { batch: { maxMessages: 3, maxWaitMs: 60_000 }, concurrency: 1 })
      store(): void {
        inBatch.push(currentTrace());
      }
    }
    const { server } = await startNestService(context, [Orders]);
    const client = connectNestClient(context);
    const deadLettered = new Promise((resolve) => server.on("deadLetter", resolve));
    await firstValueFrom(client.emit(single, 1));
    await deadLettered;
    const isFailed = ({ status }: ReadableSpan): boolean => status.code === SpanStatusCode.ERROR;
    await expect
      .poll(
        () =>
          takeSpans()
            .filter(isFailed)
            .map(({ name }) => name),
        { timeout: 20_000 },
      )
      .toEqual([`process ${single}`]);

    const traces: string[] = [];
    for (const value of [1, 2, 3]) {
      const span = trace.getTracer("test").startSpan(`event ${value}`);
      traces.push(span.spanContext().traceId);
      await activeContext.with(trace.setSpan(activeContext.active(), span), () =>
        firstValueFrom(client.emit(several, value)),
      );
      span.end();
    }
    await expect.poll(() => inBatch, { timeout: 20_000 }).toEqual([traces[0]]);
  });
});
