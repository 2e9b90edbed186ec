import { ProtocolError } from "../errors.ts";
import { type BaseCommand, pulsar } from "../gen/pulsar-api.js";
import { decodeGenerated } from "../protobuf/int64-codec.ts";
import { ProtoReader } from "../protobuf/proto-reader.ts";
import { COMMANDS, type Command, type CommandType } from "./command.ts";
import { readAck, readFlow, readMessage, readSend, readSendReceipt } from "./hot-decoders.ts";

const typesByNumber = new Map<number, CommandType>(
  (Object.keys(COMMANDS) as CommandType[]).map((type) => [COMMANDS[type].number, type]),
);

const reader = new ProtoReader();

/**
 * Decodes a BaseCommand from a byte range. Skips unknown fields and preserves unknown enum values from newer peers.
 * `bytes` fields are views of the buffer.
 *
 * @throws ProtocolError `UNKNOWN_COMMAND` for a type not in protocol version 21, `MISSING_FIELD` for a missing body or
 * required field, `INVALID_PROTOBUF` for malformed input
 */
export function decodeCommand(buffer: Uint8Array, start = 0, end: number = buffer.length): Command {
  return decodeHot(buffer, start, end) ?? decodeAny(buffer, start, end);
}

/** Fast path for per-message commands in canonical form. Returns undefined for anything else. */
function decodeHot(buffer: Uint8Array, start: number, end: number): Command | undefined {
  // Every client writes: 08 <type> <field tag> <length>.
  if (end - start < 4 || buffer[start] !== 0x08) return undefined;
  const type = buffer[start + 1] as number;
  if (buffer[start + 2] !== ((type << 3) | 2)) return undefined;
  if (type !== 6 && type !== 7 && type !== 9 && type !== 10 && type !== 11) return undefined;
  reader.reset(buffer, start + 3, end);
  if (reader.fieldEnd() !== end) return undefined;
  switch (type) {
    case 6:
      return { type: "SEND", body: readSend(reader) };
    case 7:
      return { type: "SEND_RECEIPT", body: readSendReceipt(reader) };
    case 9:
      return { type: "MESSAGE", body: readMessage(reader) };
    case 10:
      return { type: "ACK", body: readAck(reader) };
    case 11:
      return { type: "FLOW", body: readFlow(reader) };
  }
}

function decodeAny(buffer: Uint8Array, start: number, end: number): Command {
  const base: BaseCommand = decodeGenerated(pulsar.proto.BaseCommand, buffer, start, end);
  const type = typesByNumber.get(base.type);
  if (type === undefined) {
    throw new ProtocolError("UNKNOWN_COMMAND", `unknown command type ${base.type}`, { offset: start });
  }
  const body: unknown = base[COMMANDS[type].field as keyof BaseCommand];
  if (body === undefined || body === null) {
    throw new ProtocolError("MISSING_FIELD", `command ${type} has no body`, { offset: start });
  }
  return { type, body } as Command;
}
