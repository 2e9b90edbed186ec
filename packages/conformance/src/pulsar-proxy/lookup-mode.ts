import {
  type Command,
  type CommandBodies,
  type CommandType,
  LookupType,
  PartitionedMetadataLookupType,
  ServerError,
} from "@pulsewire/protocol";
import type { CommandSocket } from "./command-socket.ts";

export interface LookupModeOptions {
  /** Connects to the broker. Rejects if it is unreachable. */
  readonly connect: () => Promise<CommandSocket>;
  readonly isThrottling: () => boolean;
  readonly keepsMetadataErrors: boolean;
}

type Request = "LOOKUP" | "PARTITIONED_METADATA" | "GET_TOPICS_OF_NAMESPACE" | "GET_SCHEMA";

interface Backend {
  readonly broker: CommandSocket;
  readonly pending: Map<unknown, (response: Command | undefined) => void>;
}

const THROTTLED = "Too many concurrent lookup and partitionsMetadata requests";

/** A request that the proxy sent, and that a broker refused or left unanswered. */
class BrokerFailure extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** Serves a client whose CONNECT names no broker. The proxy repeats each request on its own broker connections. */
export class LookupMode {
  readonly #client: CommandSocket;
  readonly #options: LookupModeOptions;
  #opened: Promise<Backend> | undefined;
  #requestId = 0;

  constructor(client: CommandSocket, options: LookupModeOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** @throws on any other command, such as a topic list watch, which closes the connection */
  handle({ type, body }: Command): void {
    const client = this.#client;
    if (type === "LOOKUP") {
      const { requestId } = body;
      const failed = { requestId, response: LookupType.Failed };
      if (this.#options.isThrottling()) {
        client.send("LOOKUP_RESPONSE", { ...failed, error: ServerError.TooManyRequests, message: THROTTLED });
      } else
        this.#lookUp(body).catch((error: Error) => client.send("LOOKUP_RESPONSE", { ...failed, ...masked(error) }));
    } else if (type === "PARTITIONED_METADATA") void this.#countPartitions(body);
    else if (type === "GET_TOPICS_OF_NAMESPACE" || type === "GET_SCHEMA") void this.#forward(type, body);
    else throw new Error(`unsupported command ${type}`);
  }

  /** Drops the listener name and the lookup properties. A single broker never redirects. */
  async #lookUp({ topic, requestId }: CommandBodies["LOOKUP"]): Promise<void> {
    const { brokerServiceUrl: url } = (await this.#ask("LOOKUP", { topic })).body as CommandBodies["LOOKUP_RESPONSE"];
    const route = { brokerServiceUrl: url, brokerServiceUrlTls: url, proxyThroughServiceUrl: true };
    this.#client.send("LOOKUP_RESPONSE", { requestId, response: LookupType.Connect, authoritative: true, ...route });
  }

  async #countPartitions(request: CommandBodies["PARTITIONED_METADATA"]): Promise<void> {
    const { topic, requestId, metadataAutoCreationEnabled } = request;
    try {
      if (this.#options.isThrottling()) throw new Error(THROTTLED);
      const { type, body } = await this.#ask("PARTITIONED_METADATA", { topic, metadataAutoCreationEnabled });
      this.#client.send<CommandType>(type, { ...body, requestId });
    } catch (error) {
      const failure = { requestId, ...masked(error as Error) };
      if (error instanceof BrokerFailure) {
        // The wrong response type is the proxy's own (apache/pulsar#26607).
        const code = this.#options.keepsMetadataErrors ? error.code : failure.error;
        this.#client.send("LOOKUP_RESPONSE", { ...failure, response: LookupType.Failed, error: code });
      } else {
        this.#client.send("PARTITIONED_METADATA_RESPONSE", {
          ...failure,
          response: PartitionedMetadataLookupType.Failed,
        });
      }
    }
  }

  async #forward<T extends "GET_TOPICS_OF_NAMESPACE" | "GET_SCHEMA">(type: T, body: CommandBodies[T]): Promise<void> {
    const { requestId } = body;
    try {
      if (type !== "GET_SCHEMA" && this.#options.isThrottling()) throw new Error(THROTTLED);
      const response = await this.#ask(type, body);
      this.#client.send<CommandType>(response.type, { ...response.body, requestId });
    } catch (error) {
      this.#client.send("ERROR", { requestId, ...masked(error as Error) });
    }
  }

  /** The proxy talks to brokers through the Java client, whose error texts and closes these are. */
  async #ask<T extends Request>(type: T, body: Omit<CommandBodies[T], "requestId">): Promise<Command> {
    const { broker, pending } = await this.#backend();
    const { remoteAddress, remotePort, localAddress, localPort, destroyed } = broker.socket;
    const remote = `/${remoteAddress}:${remotePort}`;
    const reqId = this.#requestId++;
    broker.send(type, { ...body, requestId: reqId } as unknown as CommandBodies[T]);
    const response = destroyed ? undefined : await new Promise<Command | undefined>((done) => pending.set(reqId, done));
    pending.delete(reqId);
    if (response === undefined) {
      throw new BrokerFailure(ServerError.UnknownError, `Disconnected from server at ${remote}`);
    }
    const { error, message } = response.body as { readonly error?: number; readonly message?: string };
    if (error === undefined) return response;
    if (error === ServerError.ServiceNotReady && response.type !== "ERROR") broker.socket.destroy();
    const text = `{"errorMsg":"${message}","reqId":${reqId}, "remote":"${remote}", "local":"/${localAddress}:${localPort}"}`;
    // The Java client has no exception of its own for an invalid name.
    throw new BrokerFailure(error === ServerError.InvalidTopicName ? ServerError.UnknownError : error, text);
  }

  #backend(): Promise<Backend> {
    if (this.#opened !== undefined) return this.#opened;
    const forget = (): void => {
      this.#opened = undefined;
    };
    this.#opened = this.#options.connect().then((broker) => {
      const pending: Backend["pending"] = new Map();
      broker.onCommand = (command) => {
        if ("requestId" in command.body) pending.get(command.body.requestId)?.(command);
      };
      broker.socket.on("close", () => {
        forget();
        for (const settle of pending.values()) settle(undefined);
      });
      return { broker, pending };
    });
    this.#opened.catch(forget);
    return this.#opened;
  }
}

/** The proxy reports every failure as ServiceNotReady, except for those of authentication and authorization. */
function masked({ message }: Error): { readonly error: number; readonly message: string } {
  return { error: ServerError.ServiceNotReady, message };
}
