import { decodeEntry, encodeCommand } from "@pulsewire/protocol";
import { type FrameHook, pass } from "../../src/fault-proxy/frame-hook.ts";
import { RELEASES, type Release } from "./releases.ts";

const AUTO_CONSUME = 21;
const NESTED: Readonly<Record<string, string>> = {
  messageId: "MessageIdData",
  messageIds: "MessageIdData",
  startMessageId: "MessageIdData",
  keySharedMeta: "KeySharedMeta",
};

/** Returns each `TYPE` and `TYPE.field`. */
function namesIn(lists: readonly (Release["added"] | undefined)[]): Set<string> {
  const entries = lists.flatMap((list) => Object.entries(list ?? {}));
  return new Set(entries.flatMap(([type, fields]) => [type, ...fields.split(/\s+/).map((name) => `${type}.${name}`)]));
}

function namesUsed(type: string, body: object): string[] {
  const fields = Object.entries(body).flatMap(([name, value]: [string, unknown]) => {
    const values = [value ?? []].flat() as object[];
    const nested = NESTED[name];
    if (values.length === 0) return [];
    return [`${type}.${name}`, ...(nested === undefined ? [] : values.flatMap((each) => namesUsed(nested, each)))];
  });
  return [type, ...fields];
}

/** Makes a current broker announce and respond like a release. Collects what that release would not know in `unknown`. */
export function simulate(release: Release, unknown: Set<string>): FrameHook {
  const next = RELEASES.indexOf(release) + 1;
  const known = namesIn([...RELEASES.slice(0, next).map(({ added }) => added), release.ignored]);
  const ignored = namesIn([release.ignored]);
  const later = namesIn(RELEASES.slice(next).map(({ addedToResponses }) => addedToResponses));
  return ({ direction, command, bytes, payloadStart }) => {
    const { type, body } = command;
    // The client sends CONNECT before it knows the broker.
    if (type === "CONNECT") return pass;
    if (type === "CONNECTED") {
      const { protocolVersion, featureFlags } = release;
      return { kind: "replace", bytes: [encodeCommand(type, { ...body, protocolVersion, featureFlags })] };
    }
    if (direction === "toBroker") {
      const used = namesUsed(type, body);
      if (type === "SEND")
        used.push(...namesUsed("MessageMetadata", decodeEntry(bytes, payloadStart, bytes.length).metadata));
      // Brokers fail to parse an unknown value of a required enum.
      if (type === "SUBSCRIBE" && body.schema?.type === AUTO_CONSUME) used.push("Schema.AutoConsume");
      for (const name of used) if (!known.has(name)) unknown.add(name);
    }
    const removed = direction === "toBroker" ? ignored : later;
    if (!removed.has(type)) return pass;
    const kept = Object.entries(body).filter(([name]) => !removed.has(`${type}.${name}`));
    const frame = Buffer.concat([encodeCommand(type, Object.fromEntries(kept) as never), bytes.subarray(payloadStart)]);
    frame.writeUInt32BE(frame.length - 4);
    return { kind: "replace", bytes: [frame] };
  };
}
