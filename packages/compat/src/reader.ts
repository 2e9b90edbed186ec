import type { Reader as NativeReader } from "@pulsewire/client";
import { parentTopicOf } from "@pulsewire/protocol/internal";
import { toSeekTarget } from "./config-values.ts";
import { Handles } from "./handles.ts";
import { addLocalReader } from "./local-readers.ts";
import { type Message, toMessage } from "./message.ts";
import { type MessageId, toNativeId } from "./message-id.ts";
import { NextMessage } from "./next-message.ts";
import { inOwnTurn } from "./own-turn.ts";
import { receiveOptions } from "./receive-options.ts";
import { failedTo, toNull, toResultError } from "./result-error.ts";

interface ReaderState {
  readonly reader: NativeReader<Uint8Array>;
  readonly next: NextMessage;
}

const handles: Handles<Reader, ReaderState> = new Handles("Reader");

const readFailed = failedTo("receive message", { NOT_ALLOWED: "InvalidConfiguration" });

/** Reads a topic from a chosen position. Created by `client.createReader()`. */
export class Reader {
  /**
   * Reads the next message. Rejects with `Failed to receive message: TimeOut` on timeout.
   *
   * @param timeout in milliseconds; waits indefinitely if omitted or not positive
   */
  readNext(timeout?: number): Promise<Message> {
    return inOwnTurn(handles.of(this).next.read(receiveOptions(timeout))).then(toMessage, readFailed);
  }

  /**
   * Returns whether another message is available. Unlike the official client, it does not block on the broker, so a
   * message that another process has just published may take a moment to show up. See {@link hasNextAsync}.
   *
   * It sees every message published before the last `createReader()`, `readNext()` or seek. It also sees one that this
   * package sends from the same thread, once `send()` resolves. For that, `send()` waits up to a second while an idle
   * reader at the end of the topic asks the broker.
   *
   * @throws ResultError if the reader is closed or the broker could not be queried
   */
  hasNext(): boolean {
    const { next } = handles.of(this);
    try {
      return next.hasNext;
    } catch (error) {
      throw toResultError("check if next message is available", error);
    }
  }

  isConnected(): boolean {
    return handles.of(this).reader.state === "ready";
  }

  /** Moves the reader to the message after `messageId`. */
  async seek(messageId: MessageId): Promise<null> {
    const { reader, next } = handles.of(this);
    await reader.seek(toNativeId(messageId)).catch(failedTo("seek message by id"));
    await inOwnTurn(next.refresh());
    return null;
  }

  /** Moves the reader to the first message published at or after `timestamp` (epoch milliseconds). */
  async seekTimestamp(timestamp: number): Promise<null> {
    const { reader, next } = handles.of(this);
    await reader.seek(toSeekTarget(timestamp)).catch(failedTo("seek message by timestamp"));
    await inOwnTurn(next.refresh());
    return null;
  }

  close(): Promise<null> {
    return handles.of(this).reader.close().then(toNull, failedTo("close reader"));
  }
}

export function toReader(reader: NativeReader<Uint8Array>): Reader {
  return handles.attach(new Reader(), { reader, next: new NextMessage(reader) });
}

/** Prefetches the result of {@link Reader.hasNext} and keeps it current while this process publishes. */
export function prepareHasNext(wrapper: Reader): Promise<void> {
  const { reader, next } = handles.of(wrapper);
  const remove = addLocalReader(parentTopicOf(reader.topic), next);
  reader.on("stateChange", () => {
    if (reader.state === "closed" || reader.state === "failed") remove();
  });
  return next.refresh();
}

/**
 * Like {@link Reader.hasNext}, but asks the broker first, so it also sees a message that another process has just
 * published. The official client has no such function.
 */
export async function hasNextAsync(reader: Reader): Promise<boolean> {
  await handles.of(reader).next.refresh();
  return reader.hasNext();
}
