// The runner plays the service, so that it can store a reply while the caller is away.
import { createCaller } from "@pulsewire/client/requests";
import { defineRequest } from "@pulsewire/protocol/topics";
import { lastValueFrom } from "rxjs";
import { z } from "zod";
import { connectNestClient } from "../../suite/nest-service.ts";
import type { Part, PartControls, PartSetup, Properties } from "../part.ts";

/** Outlasts every disruption. */
const requestTimeoutMs = 600_000;

type Send = (input: { readonly id: number }) => Promise<unknown>;

function calling(connect: (setup: PartSetup, requestTopic: string) => Send): Part["open"] {
  return async (setup): Promise<PartControls> => {
    const { context, operator, seen } = setup;
    const topic = context.newTopic(setup.namespace);
    const send = connect(setup, topic);
    let lastId = 0;
    const storeRequest = async (): Promise<Properties> => {
      const id = ++lastId;
      await using reader = await operator().createReader({ topic, startMessageId: "earliest" });
      send({ id }).then(seen.onValue, seen.onFailure);
      for (;;) {
        const { data, properties } = await reader.readNext({ timeoutMs: 30_000 });
        if (JSON.parse(data.toString()).id === id) return properties;
      }
    };
    return {
      topic: (await storeRequest())["pw-reply-to"] ?? setup.topic,
      request: async () => ({ "pw-id": (await storeRequest())["pw-id"] ?? "", "pw-seq": "0", "pw-end": "1" }),
    };
  };
}

function connectCaller({ client }: PartSetup, name: string, replyTopic?: string): Send {
  const request = defineRequest({ name, validator: z.object({ id: z.int() }), reply: z.object({ label: z.string() }) });
  const caller = createCaller({ client, replyTopic, requestTimeoutMs });
  return (input) => caller.requestFrom(request, input);
}

export const callerParts: readonly Part[] = [
  { name: "caller", kind: "caller", open: calling((setup, name) => connectCaller(setup, name, setup.topic)) },
  { name: "caller with a temporary reply topic", kind: "caller", hasOwnTopic: true, open: calling(connectCaller) },
  {
    name: "NestJS proxy",
    kind: "caller",
    open: calling(({ context, client, topic }, name) => {
      const proxy = connectNestClient(context, { client, replyTopic: topic, requestTimeoutMs });
      return (input) => lastValueFrom(proxy.send(name, input));
    }),
  },
];
