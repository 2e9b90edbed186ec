import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Controller } from "@nestjs/common";
import { PulsarRequest } from "@pulsewire/nestjs";
import { lastValueFrom, type Observable, of, tap } from "rxjs";
import { expect } from "vitest";
import { connectNestClient, spawnNestService, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const PROGRAM = fileURLToPath(new URL("hanging-service.mjs", import.meta.url));

onEachBroker("a request whose service crashes mid-response", (behaviour) => {
  behaviour("is retried on another instance without duplicating replies", async (context) => {
    const { topic } = context;
    const { service, ended } = spawnNestService(context, PROGRAM);
    await once(createInterface({ input: service.stdout }), "line");
    const values: number[] = [];
    const client = connectNestClient(context, { requestTimeoutMs: 120_000 });
    const answer = lastValueFrom(client.send<number>(topic, "all").pipe(tap((value) => values.push(value))));
    await expect.poll(() => values, { timeout: 60_000 }).toEqual([0, 1]);
    service.kill("SIGKILL");
    await ended;

    @Controller()
    class Numbers {
      @PulsarRequest(topic)
      all(): Observable<number> {
        return of(0, 1, 2);
      }
    }
    await startNestService(context, [Numbers]);
    expect(await answer).toBe(2);
    expect(values).toEqual([0, 1, 2]);
  });
});
