import { addAbortSignal } from "node:stream";
import { type ProducerMessage, Schema, type SendManyError } from "@pulsewire/client";
import { anySignal } from "@pulsewire/protocol/internal";
import type { Properties } from "../arguments.ts";
import type { Context } from "../context.ts";
import { CommandError, EXIT, exitCodeOf, messageOf } from "../errors.ts";
import { createCodec, RAW } from "../messages/codec.ts";
import { linesOf } from "../messages/lines.ts";
import { isPrintedMessage, Parser } from "../messages/parser.ts";
import { counted } from "../terminal/text.ts";

interface Flags {
  readonly key?: string;
  readonly property?: Properties;
  readonly batch?: boolean;
}

/** A line of at least this size may be too big to publish. It is sent alone, so that its rejection stops the later lines. */
const LARGE_LINE_BYTES = 16 * 1024;

export async function produce(context: Context, topic: string, values: readonly string[], flags: Flags): Promise<void> {
  const { terminal } = context;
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
      chunkingEnabled: true,
      blockIfQueueFull: true,
      sendTimeoutMs: context.settings.timeoutMs,
    },
    { signal: context.signal },
  );
  const parser = new Parser(codec);
  const failed = new AbortController();
  const signal = anySignal(context.signal, failed.signal);
  const unit = values.length > 0 ? "value" : "line";
  const input =
    values.length > 0 ? [values.map((value) => Buffer.from(value))] : linesOf(addAbortSignal(signal, process.stdin));
  let isJson = context.flags.json;
  let number = 1;
  let stored = 0;
  let pending: Promise<void>[] = [];
  let unsent: { readonly message: ProducerMessage<Uint8Array>; readonly at: number }[] = [];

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
      failed.abort(new CommandError(`${unit} ${at}: ${messageOf(cause)}`, exitCodeOf(cause)));
    };
    const sending = producer.sendMany(lines.map(({ message }) => message));
    pending.push(sending.then(onStored, onFailed));
  };

  const add = async (line: Buffer, at: number): Promise<void> => {
    isJson ??= isPrintedMessage(line);
    const message = isJson ? await parser.fromJson(line) : parser.fromValue(line);
    const properties = flags.property === undefined ? message.properties : { ...flags.property, ...message.properties };
    const isLarge = line.length >= LARGE_LINE_BYTES;
    if (isLarge) send();
    unsent.push({ message: { ...message, key: message.key ?? flags.key, properties }, at });
    if (isLarge) send();
  };

  if (values.length === 0 && process.stdin.isTTY) terminal.hint("Type one message per line. Press Ctrl-D to finish.");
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
          if (values.length > 0 || !isBlank(line)) await add(line, number);
          number++;
        }
      } finally {
        send();
        await Promise.all(previous);
      }
    }
  } catch (error) {
    failure = signal.aborted ? signal.reason : new CommandError(`${unit} ${number}: ${messageOf(error)}`, EXIT.usage);
  }
  await Promise.all(pending);
  failure = failed.signal.reason ?? failure;
  if (failure !== undefined) {
    throw new CommandError(`${messageOf(failure)} (${counted(stored, "message")} stored)`, exitCodeOf(failure));
  }
  await terminal.result({ topic: producer.topic, stored }, `Stored ${counted(stored, "message")} in ${producer.topic}`);
}

function isBlank(line: Buffer): boolean {
  return line.every((byte) => byte === 0x20 || byte === 0x09);
}
