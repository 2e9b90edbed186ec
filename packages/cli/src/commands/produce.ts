import { addAbortSignal } from "node:stream";
import { Schema, type SendManyError } from "@pulsewire/client";
import { anySignal, isNonPersistent, reasonOf } from "@pulsewire/protocol/internal";
import type { Properties } from "../arguments.ts";
import type { Context } from "../context.ts";
import { CommandError, EXIT, exitCodeOf } from "../errors.ts";
import { createCodec, RAW } from "../messages/codec.ts";
import { CR, isBlank, linesOf } from "../messages/lines.ts";
import { isPrintedMessage, type Outgoing, Parser, startsAsPrinted } from "../messages/parser.ts";
import { existingPartitions } from "../messages/receiving.ts";
import { oncePerCause } from "../messages/warnings.ts";
import { readInput } from "../read-input.ts";
import { counted } from "../terminal/text.ts";

interface Flags {
  readonly key?: string;
  readonly property?: Properties;
  readonly batch?: boolean;
  readonly file?: string;
}

/** A line of at least this size may be too big to publish. It is sent alone, so that its rejection stops the later lines. */
const LARGE_LINE_BYTES = 16 * 1024;

export async function produce(context: Context, topic: string, values: readonly string[], flags: Flags): Promise<void> {
  const { terminal } = context;
  const { file } = flags;
  // Comes first, so that a mistake creates no topic.
  const payload = file === undefined ? undefined : await readPayload(context, file, values);
  const isNew = await isMissing(context, topic);
  let codec = RAW;
  const producer = await context.client.createProducer(
    {
      topic,
      schema: {
        ...Schema.bytes,
        forTopic: async (info) => {
          codec = await createCodec(info);
          return codec.schema;
        },
      },
      // By default, Apache Pulsar dispatches and acknowledges a batch as a whole.
      batchingEnabled: flags.batch ?? false,
      // On a non-persistent topic, Apache Pulsar drops the chunks that arrive while it still writes an earlier one.
      chunkingEnabled: !isNonPersistent(topic),
      blockIfQueueFull: true,
      sendTimeoutMs: context.settings.timeoutMs,
    },
    { signal: context.signal },
  );
  if (isNew) terminal.note(`Created topic ${producer.topic} on ${context.cluster}`);
  const failed = new AbortController();
  const signal = anySignal(context.signal, failed.signal);
  const given = payload === undefined ? values.map((value) => Buffer.from(value)) : [payload];
  const isLines = given.length === 0;
  let number = 1;
  const place = (at = number): string =>
    file === undefined ? `${isLines ? "line" : "value"} ${at}` : `--file ${file}`;
  const warn = oncePerCause((cause) => terminal.note(`warning: ${place()}: ${cause}`));
  const parser = new Parser(codec, warn);
  const input = isLines ? linesOf(addAbortSignal(signal, process.stdin), warn) : [given];
  let isJson = context.flags.json;
  let stored = 0;
  let pending: Promise<void>[] = [];
  let unsent: { readonly message: Outgoing; readonly at: number }[] = [];

  const send = (): void => {
    const lines = unsent;
    unsent = [];
    if (lines.length === 0) return;
    const onStored = (): void => {
      stored += lines.length;
    };
    const onFailed = ({ results, cause }: SendManyError): void => {
      stored += results.filter(({ status }) => status === "fulfilled").length;
      const at = lines[results.findIndex(({ status }) => status === "rejected")]?.at;
      failed.abort(new CommandError(`${place(at)}: ${reasonOf(cause)}`, exitCodeOf(cause)));
    };
    const sending = producer.sendMany(lines.map(({ message }) => message));
    pending.push(sending.then(onStored, onFailed));
  };

  const parse = (line: Buffer): Outgoing | Promise<Outgoing> => {
    if (payload !== undefined) return parser.fromPayload(payload);
    isJson ??= isPrintedMessage(line);
    if (isJson) return parser.fromJson(line);
    if (context.flags.json === undefined && startsAsPrinted(line)) {
      warn("a printed message is stored as a value, because the first line is not one; pass --json or --no-json");
    }
    if (isLines && line.includes(CR)) warn("a CR without LF does not end a line, and stays in the message");
    return parser.fromValue(line);
  };

  const add = async (line: Buffer, at: number): Promise<void> => {
    const message = await parse(line);
    const properties = flags.property === undefined ? message.properties : { ...flags.property, ...message.properties };
    const isLarge = line.length >= LARGE_LINE_BYTES;
    if (isLarge) send();
    unsent.push({ message: { ...message, key: message.key ?? flags.key, properties }, at });
    if (isLarge) send();
  };

  if (isLines && process.stdin.isTTY) terminal.hint("Type one message per line. Press Ctrl-D to finish.");
  else terminal.showProgress(() => `${counted(stored, "message")} stored`);
  let failure: unknown;
  try {
    for await (const lines of input) {
      // At most two groups of lines are pending, which keeps the broker busy and bounds memory.
      const previous = pending;
      pending = [];
      try {
        for (const line of lines) {
          signal.throwIfAborted();
          if (!isLines || !isBlank(line)) await add(line, number);
          number++;
        }
      } finally {
        send();
        await Promise.all(previous);
      }
    }
  } catch (error) {
    failure = signal.aborted ? signal.reason : new CommandError(`${place()}: ${reasonOf(error)}`, EXIT.usage);
  }
  await Promise.all(pending);
  failure = failed.signal.reason ?? failure;
  if (failure !== undefined) {
    throw new CommandError(`${reasonOf(failure)} (${counted(stored, "message")} stored)`, exitCodeOf(failure));
  }
  await context.reportChange(
    { topic: producer.topic, stored },
    `Stored ${counted(stored, "message")} in ${producer.topic}`,
  );
}

async function readPayload({ signal }: Context, file: string, values: readonly string[]): Promise<Buffer> {
  if (values.length > 0) throw new CommandError("pass either values or --file", EXIT.usage);
  return await readInput(file, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    throw new CommandError(`--file ${file}: ${reasonOf(error)}`, EXIT.usage);
  });
}

/** Leaves other problems to the producer, but does not wait twice for a broker that is unreachable. */
async function isMissing(context: Context, topic: string): Promise<boolean> {
  try {
    await existingPartitions(context, topic);
    return false;
  } catch (error) {
    if (exitCodeOf(error) === EXIT.unreachable) throw error;
    return exitCodeOf(error) === EXIT.notFound;
  }
}
