import type { CommandBodies, CommandMessage, CommandType } from "@pulsewire/protocol";
import type { Entry } from "../storage/entry.ts";

/** The connection interface used by topics, subscriptions and other layers below the handlers. */
export interface ClientConnection {
  readonly id: number;
  /** In Pulsar's format: `/127.0.0.1:51234`. */
  readonly remoteAddress: string;
  /** The version reported by the client, e.g. `Pulsar-Java-v4.0.7`. */
  readonly clientVersion: string;
  /** The negotiated protocol version. */
  readonly protocolVersion: number;
  /** Undefined if authentication is disabled. */
  readonly role: string | undefined;
  readonly isOpen: boolean;
  /** False while the write buffer is at or above the high-water mark. Send only responses until it drains. */
  readonly isWritable: boolean;
  /** True while the write buffer holds more than senders that wait for {@link isWritable} can put there. */
  readonly isCongested: boolean;
  /** Calls back once, when the connection is writable again or closed. */
  onceWritable(listener: () => void): void;
  /** Sends a command. Commands sent in the same tick share one write. No-op on a closed connection. */
  send<T extends CommandType>(type: T, body: CommandBodies[T]): void;
  /** Sends a MESSAGE, adapted to the client's version and features. Returns the number of bytes queued. */
  sendMessage(message: CommandMessage, entry: Entry): number;
  /** Pings the client. On timeout, closes the connection and resolves with false. */
  checkAlive(): Promise<boolean>;
  /** Closes the connection and logs the reason. */
  close(reason: string): void;
}
