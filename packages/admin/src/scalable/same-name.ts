// Pulsar 5.0.1 lets a classic and a scalable topic have the same name. Clients then see only the scalable one.
import type { CallOptions } from "@pulsewire/client";
import { withDomain } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "../errors.ts";
import { parseAnyTopic } from "../paths.ts";
import type { WebService } from "../web-service.ts";
import { nameProblem, scalablePath } from "./names.ts";

const NOT_IMPLEMENTED = 501;

/** Returns whether a scalable topic has this topic's name, as far as the role may see. */
export async function hasScalable(service: WebService, topic: string, call: CallOptions): Promise<boolean> {
  const name = parseAnyTopic(topic).partitionedTopic.toString();
  if (nameProblem(name) !== undefined) return false;
  try {
    return (await service.send("GET", await scalablePath(service, name, call), call)).body.includes('"segments"');
  } catch (error) {
    // Older brokers have no such route.
    if (error instanceof PulsarAdminError && (error.status < 500 || error.status === NOT_IMPLEMENTED)) return false;
    throw error;
  }
}

/** Rejects with `CONFLICT` if a scalable topic would hide the classic topic or its new partitions. */
export async function requireNoScalable(service: WebService, topic: string, call: CallOptions): Promise<void> {
  if (!(await hasScalable(service, topic, call))) return;
  const scalable = withDomain("topic", parseAnyTopic(topic).partitionedTopic.toString());
  const reason = `${scalable} exists, and its consumers would miss a classic topic's messages; use that name`;
  throw new PulsarAdminError(`creating ${topic}`, 409, reason);
}
