// A caller that keeps a reply stream open, so that a test can kill it.
import { PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { defineRequest } from "@pulsewire/protocol/topics";
import { z } from "zod";

const [serviceUrl, name, replyTopic] = process.argv.slice(2);
const ticks = defineRequest({ name, validator: z.string(), reply: z.int(), avroDefinition: false });
const caller = createCaller({ client: new PulsarClient({ serviceUrl }), replyTopic, requestTimeoutMs: 2000 });
await caller.requestFrom(ticks, "killed", { requestTimeoutMs: 5000 });
