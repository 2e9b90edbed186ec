import { MessageId, type ReaderStartId } from "@pulsewire/client";
import { REGION_INDEX } from "../readers/region-id.ts";
import { RefusedError } from "../upgrade/refusal.ts";

/** Parses the `messageId` parameter. @throws RefusedError */
export function parseStart(messageId = ""): ReaderStartId {
  if (messageId === "" || messageId === "latest") return "latest";
  if (messageId === "earliest") return "earliest";
  const id = toId(messageId, "messageId must be earliest, latest or a base64 message id");
  if (id.equals(MessageId.latest)) return "latest";
  return id.equals(MessageId.earliest) ? "earliest" : id;
}

/** Parses a comma-separated list into the id of each partition. @throws RefusedError */
export function parseStartAfter(list: string): { ids: Map<number, MessageId>; regionId: MessageId | undefined } {
  const ids = new Map<number, MessageId>();
  for (const text of list.split(",")) {
    const id = toId(text, "startAfter must be a comma-separated list of base64 message ids");
    ids.set(id.partitionIndex, id);
  }
  const regionId = ids.get(REGION_INDEX);
  ids.delete(REGION_INDEX);
  return { ids, regionId };
}

function toId(text: string, problem: string): MessageId {
  try {
    return MessageId.fromBase64(text.replaceAll(" ", "+"));
  } catch {
    throw new RefusedError({ status: 400, reason: `Invalid query params: ${problem}` });
  }
}
