import type { CommandBodies } from "@pulsewire/protocol";
import type { ClientContext } from "../client-context.ts";
import type { Connection } from "../connection/connection.ts";
import { supports } from "../connection/protocol-support.ts";
import type { ResponseBody } from "../connection/request-types.ts";
import { NotAllowedError, PulsarError } from "../errors.ts";
import { waitFor } from "../util/wait-for.ts";

/** What a coordinator is asked. */
export type CoordinatorRequest = "NEW_TXN" | "ADD_PARTITION_TO_TXN" | "ADD_SUBSCRIPTION_TO_TXN" | "END_TXN";

/** What a coordinator is reached with. */
export interface TransactionCoordinatorOptions {
  readonly id: number;
  /** The partition whose broker has the coordinator. */
  readonly topic: string;
  readonly context: Pick<ClientContext, "connector" | "clock">;
  /** Aborted when nothing is asked any more. */
  readonly closing: AbortSignal;
}

/** How one attempt is made. */
export interface CoordinatorCall {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * One transaction coordinator, wherever it is at the moment. It is looked up and told of this client at the first request, and
 * again after whatever suggests that it has moved: a lost connection, or a broker that does not have it (any more). In between
 * nothing is kept alive for it: a transaction does not depend on the connection that it was opened on.
 */
export class TransactionCoordinator {
  readonly #options: TransactionCoordinatorOptions;
  #connection: Connection | undefined;
  #connecting: Promise<Connection> | undefined;

  constructor(options: TransactionCoordinatorOptions) {
    this.#options = options;
  }

  /** Asks once. Rejects with a typed error; one that may pass is worth another attempt. */
  async request<T extends CoordinatorRequest>(
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    { timeoutMs, signal }: CoordinatorCall,
  ): Promise<ResponseBody<T>> {
    const { clock } = this.#options.context;
    const connection = await waitFor(this.#connected(), { signal, clock, onTimeout: () => signal.reason });
    try {
      return await connection.request(type, body, { timeoutMs, signal });
    } catch (error) {
      if (PulsarError.isPulsarError(error) && error.retryable && this.#connection === connection) {
        this.#connection = undefined;
      }
      throw error;
    }
  }

  #connected(): Promise<Connection> {
    if (this.#connection?.isOpen === true) return Promise.resolve(this.#connection);
    this.#connecting ??= this.#connect().finally(() => {
      this.#connecting = undefined;
    });
    return this.#connecting;
  }

  async #connect(): Promise<Connection> {
    const { id: tcId, topic, context, closing: signal } = this.#options;
    const connection = await context.connector.connect(topic, { signal });
    if (supports(connection, "TC_CLIENT_CONNECT_REQUEST")) {
      try {
        await connection.request("TC_CLIENT_CONNECT_REQUEST", { tcId }, { signal });
      } catch (cause) {
        if (PulsarError.isPulsarError(cause) && cause.code === "NOT_ALLOWED") throw transactionsAreOff(cause);
        throw cause;
      }
    }
    this.#connection = connection;
    return connection;
  }
}

/** The refusal of a broker without transactions. */
export function transactionsAreOff(cause?: PulsarError): NotAllowedError {
  const message = "the broker has transactions turned off: its setting is transactionCoordinatorEnabled";
  return new NotAllowedError(message, { cause, serverError: cause?.serverError });
}
