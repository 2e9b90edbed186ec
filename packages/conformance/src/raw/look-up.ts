import { type CommandLookupTopicResponse, LookupType } from "@pulsewire/protocol";
import type { RawClient } from "./raw-client.ts";

/** Looks up a topic, which a broker requires before serving it. Rejects unless the response is `Connect`. */
export async function lookUp(client: RawClient, topic: string): Promise<CommandLookupTopicResponse> {
  const answer = await client.ask("LOOKUP", { topic, authoritative: false }, "LOOKUP_RESPONSE");
  if (answer.response !== LookupType.Connect) throw new Error(`lookup of ${topic} failed: ${answer.message ?? ""}`);
  return answer;
}
