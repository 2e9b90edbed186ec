import type { Command, CommandBodies, CommandType } from "@pulsewire/protocol";
import type { ServerFailure } from "../server-failure.ts";

/** Handles a connection's events. Implemented by the session. */
export interface ConnectionListener {
  /** Called for each incoming command. Only SEND has a payload. Must not throw. */
  onCommand(command: Command, payload: Buffer | undefined): void;
  /** Sends the error response that matches the command. */
  refuse(command: Command, failure: ServerFailure): void;
  /** Called before a command is sent. Returns false to suppress one that the client does not support. */
  onSending<T extends CommandType>(type: T, body: CommandBodies[T]): boolean;
  /** Called once, outside any handler. */
  onClosed(): void;
}

/** The result of the handshake. */
export interface AcceptedClient {
  readonly clientVersion: string;
  readonly protocolVersion: number;
  readonly role: string | undefined;
  readonly supportsBrokerEntryMetadata: boolean;
}
