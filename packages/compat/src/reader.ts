import type { Reader as NativeReader } from "@pulsewire/client";
import { Handles } from "./handles.ts";
import { type Message, toMessage } from "./message.ts";
import { type MessageId, toNativeId } from "./message-id.ts";
import { NextMessage } from "./next-message.ts";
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
    return handles.of(this).next.read(receiveOptions(timeout)).then(toMessage, readFailed);
  }

  /**
   * Returns whether another message is known to be available. Unlike the official client, it does not block on the
   * broker. `while (reader.hasNext()) await reader.readNext()` reads the whole backlog, but a message published after
   * the last read may take a moment to show up.
   *
   * @throws ResultError if the broker could not be queried after opening or seeking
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
    await next.checkAtStart();
    return null;
  }

  /** Moves the reader to the first message published at or after `timestamp` (epoch milliseconds). */
  async seekTimestamp(timestamp: number): Promise<null> {
    const { reader, next } = handles.of(this);
    await reader.seek({ timestamp }).catch(failedTo("seek message by timestamp"));
    await next.checkAtStart();
    return null;
  }

  close(): Promise<null> {
    return handles.of(this).reader.close().then(toNull, failedTo("close reader"));
  }
}

export function toReader(reader: NativeReader<Uint8Array>): Reader {
  return handles.attach(new Reader(), { reader, next: new NextMessage(reader) });
}

/** Prefetches the result of {@link Reader.hasNext}. */
export function prepareHasNext(reader: Reader): Promise<void> {
  return handles.of(reader).next.checkAtStart();
}
