// A broker stores a topic's first schema without checking it fully. It parses that schema strictly whenever a producer
// connects, and refuses the producer if that fails.
import type { SchemaInfo } from "@pulsewire/protocol";
import { type AvroField, findInvalidDefault, findUnfitDefault, reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, EXIT } from "../errors.ts";
import { unless } from "../requests.ts";
import { parseDefinition } from "./codec.ts";

const FRACTION = 0.5;
const STRING_COMMENT_OR_NUMBER = /"(?:[^"\\]|\\.)*"|\/\/[^\n]*|\/\*.*?\*\/|\d[\d.eE+-]*/gs;

/** Rejects if the broker would store the schema and then refuse its producers. */
export async function requireUsableSchema(context: Context, info: SchemaInfo): Promise<void> {
  // The broker compares other types byte for byte, including the halves of a key/value schema.
  if (info.type !== "AVRO" && info.type !== "JSON" && info.type !== "PROTOBUF") return;
  const { unfit, laterBranch } = inspectDefaults(info);
  if (unfit !== undefined) {
    const hint = unfit.default === FRACTION ? " (an integer must have no decimal point or exponent)" : "";
    const problem = `the default of field "${unfit.name}" does not fit its type${hint}`;
    throw invalid(`${problem}, so the broker would refuse every producer; correct or remove the default`);
  }
  if (laterBranch === undefined) return;
  const isAccepted = await acceptsAnyBranch(context);
  const problem =
    `the default of field "${laterBranch.name}" does not fit the first type of its union, so Pulsar before 4.1 would ` +
    "refuse every producer; remove the default, or put its type first, which changes the binary encoding";
  if (isAccepted === false) throw invalid(problem);
  if (isAccepted === undefined) context.terminal.note(`warning: the broker's version is unknown, and ${problem}`);
}

function inspectDefaults(info: SchemaInfo): Record<"unfit" | "laterBranch", AvroField | undefined> {
  try {
    // Reports a mistake with the user's own numbers and positions.
    parseDefinition(info);
    // Java does not accept 1.0 as an integer. JavaScript cannot tell it from 1, so a real fraction takes its place.
    const text = Buffer.from(info.schemaData)
      .toString()
      .replace(STRING_COMMENT_OR_NUMBER, (token) => (/^\d+[.eE]/.test(token) ? String(FRACTION) : token));
    const schema = parseDefinition({ ...info, schemaData: Buffer.from(text) });
    return { unfit: findUnfitDefault(schema), laterBranch: findInvalidDefault(schema) };
  } catch (error) {
    if (error instanceof RangeError) throw invalid("a default contains itself, or is too complex to check");
    throw invalid(`the definition inside the ${info.type} schema is not valid Avro: ${reasonOf(error)}`);
  }
}

/** Pulsar 4.1 moved to Avro 1.12, where a default may fit any branch. Returns undefined for an unknown version. */
async function acceptsAnyBranch({ admin, signal }: Context): Promise<boolean | undefined> {
  const version = await unless(admin.brokers.getVersion({ signal }), "AUTHENTICATION", "AUTHORIZATION", "NOT_FOUND");
  const match = /^"?(\d+)\.(\d+)/.exec(version ?? "");
  return match === null ? undefined : (Number(match[1]) - 4 || Number(match[2]) - 1) >= 0;
}

function invalid(problem: string): CommandError {
  return new CommandError(`invalid schema: ${problem}`, EXIT.usage);
}
