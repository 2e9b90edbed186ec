// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { RetryLaterError } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { type PulsarContext, PulsarRequest, PulsarRetriableException } from "@pulsewire/nestjs";
import { defineRequest } from "@pulsewire/protocol/topics";
import { describe, expect } from "vitest";
import { z } from "zod";
import { startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const HOUR_MS = 3_600_000;

const SERVICES = {
  "the nack mode": { mode: "nack", storeRequests: true },
  "the inline mode": { mode: "inline", storeRequests: true },
  "the retryTopic mode": { mode: "retryTopic", storeRequests: true },
  "a request that is not stored": { mode: "inline", storeRequests: false },
} as const;

onEachBroker("a request's retries end with a reply before its deadline", (behaviour) => {
  describe.concurrent.each(Object.entries(SERVICES))("with %s", (_, { mode, storeRequests }) => {
    behaviour("whichever way the handler chooses the delay", async (context) => {
      const request = defineRequest({ name: context.topic, validator: z.string(), reply: z.string(), storeRequests });
      const calls: string[] = [];

      @Controller()
      class Busy {
        @PulsarRequest(request)
        answer(@Payload() way: string, @Ctx() each: PulsarContext): string {
          const attempt = each.getAttempt();
          calls.push(`${way} ${attempt}`);
          if (way === "fallback" && each.isLastAttempt()) return "cached";
          if (way === "short" && attempt === 3) return "fresh";
          if (way === "short") throw new RetryLaterError("busy", 1);
          throw new PulsarRetriableException("busy", way === "long" ? HOUR_MS : undefined);
        }
      }
      // The second delay is 100 seconds.
      await startNestService(context, [Busy], {
        retry: { mode, minDelayMs: 100, multiplier: 1000, maxDelayMs: HOUR_MS },
      });
      const caller = createCaller({ client: context.connect(), requestTimeoutMs: 20_000 });
      const call = (way: string) => caller.requestFrom(request, way).catch(({ code }) => code);
      const replies = await Promise.all(["backoff", "fallback", "long", "short"].map(call));
      expect(replies).toEqual(["REQUEST_FAILED", "cached", "REQUEST_FAILED", "fresh"]);
      expect(calls.sort().join()).toBe("backoff 1,backoff 2,fallback 1,fallback 2,long 1,short 1,short 2,short 3");
    });
  });

  behaviour("although the broker may deliver a retry a second late", async (context) => {
    const request = defineRequest({ name: context.topic, validator: z.string(), reply: z.string() });
    let calls = 0;

    @Controller()
    class Busy {
      @PulsarRequest(request)
      answer(@Ctx() each: PulsarContext): string {
        calls += 1;
        const remainingMs = Number(each.getProperty("pw-deadline")) - Date.now();
        throw new RetryLaterError("busy", remainingMs - 900);
      }
    }
    await startNestService(context, [Busy], { retry: { mode: "retryTopic" } });
    const caller = createCaller({ client: context.connect(), requestTimeoutMs: 10_000 });
    await expect(caller.requestFrom(request, "")).rejects.toMatchObject({ code: "REQUEST_FAILED" });
    expect(calls).toBe(1);
  });
});
