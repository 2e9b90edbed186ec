import type { Consumer, Message, MessageId } from "@pulsewire/client";
import type { Context } from "../context.ts";
import type { Codec } from "./codec.ts";
import type { Cursor } from "./cursor.ts";
import { storedMessages } from "./reading.ts";
import { compareEntries } from "./receiving.ts";

/**
 * Yields a partition's unacknowledged messages up to `end`. A reader finds them, because a consumer cannot tell where its
 * backlog ends. But only a consumer learns which messages of a batch are acknowledged, so its copies are preferred.
 *
 * @param consumerFor may return an Exclusive consumer of the subscription, and must then always return that one
 */
export async function* backlogOf(
  context: Context,
  { name, end }: { readonly name: string; readonly end: MessageId },
  cursor: Cursor,
  consumerFor: (messages: readonly Message<Codec>[]) => Promise<Consumer<Codec> | undefined>,
): AsyncGenerator<Message<Codec>[]> {
  let receiveUpTo: ReturnType<typeof receiverOf> | undefined;
  let done = cursor.markDelete;
  for await (const stored of storedMessages(context, name, { startMessageId: cursor.markDelete })) {
    const messages = stored.filter(({ messageId: id }) => compareEntries(id, end) <= 0 && !cursor.hasAcknowledged(id));
    const last = messages.at(-1)?.messageId;
    if (last === undefined) continue;
    const consumer = await consumerFor(messages);
    if (consumer !== undefined) receiveUpTo ??= receiverOf(context, consumer, done);
    yield (await receiveUpTo?.(last)) ?? messages;
    done = last;
  }
}

/** Returns a function that receives whole entries up to a given one. It returns each message after `start` once. */
function receiverOf(
  { signal, settings }: Context,
  consumer: Consumer<Codec>,
  start: MessageId,
): (end: MessageId) => Promise<Message<Codec>[]> {
  let last = start;
  let ahead: Message<Codec> | undefined;
  return async (end) => {
    const messages: Message<Codec>[] = [];
    // The messages of a batch share an entry, and are queued together.
    while (ahead !== undefined || compareEntries(last, end) < 0 || consumer.queuedMessages > 0) {
      ahead ??= await consumer.receive({ signal, timeoutMs: settings.timeoutMs });
      if (compareEntries(ahead.messageId, end) > 0) break;
      // A reconnect redelivers what was left unacknowledged.
      if (compareEntries(ahead.messageId, start) > 0 && ahead.messageId.isAfter(last)) {
        messages.push(ahead);
        last = ahead.messageId;
      }
      ahead = undefined;
    }
    return messages;
  };
}
