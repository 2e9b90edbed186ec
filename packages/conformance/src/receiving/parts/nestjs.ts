import { randomUUID } from "node:crypto";
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { startNestService } from "../../suite/nest-service.ts";
import type { Part } from "../part.ts";

/** The default of `PulsarModule`. */
const FROM_EARLIEST = { subscriptionInitialPosition: "Earliest" } as const;

function handling(decorator: (topic: string) => MethodDecorator): Part["open"] {
  return async ({ context, client, namespace, topic, seen }) => {
    @Controller()
    class Handlers {
      @decorator(topic)
      handle(@Payload() value: unknown): unknown {
        seen.onValue(value);
        return value;
      }
    }
    await startNestService(context, [Handlers], { client, namespace });
  };
}

export const nestParts: readonly Part[] = [
  { name: "NestJS event handler", kind: "durable", open: handling((topic) => PulsarEvent(topic, FROM_EARLIEST)) },
  {
    name: "NestJS broadcast handler",
    kind: "reader",
    open: handling((topic) => PulsarEvent(topic, { broadcast: true })),
  },
  {
    name: "NestJS request handler",
    kind: "durable",
    properties: (topic) => ({
      "pw-kind": "req",
      "pw-id": randomUUID(),
      "pw-reply-to": `${topic.slice(0, -2)}-replies`,
    }),
    open: handling((topic) => PulsarRequest(topic, FROM_EARLIEST)),
  },
];
