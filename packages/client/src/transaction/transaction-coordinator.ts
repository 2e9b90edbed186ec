import type { CommandBodies } from "@pulsewire/protocol";
import { waitFor } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import { supports } from "../connection/protocol-support.ts";
import type { ResponseBody } from "../connection/request-types.ts";
import type { ClientContext } from "../core/client-context.ts";
import { NotAllowedError, PulsarError } from "../errors.ts";

export type CoordinatorRequest = "NEW_TXN" | "ADD_PARTITION_TO_TXN" | "ADD_SUBSCRIPTION_TO_TXN" | "END_TXN";

export interface TransactionCoordinatorOptions {
  readonly id: number;
  /** The partition whose broker hosts the coordinator. */
  readonly topic: string;
  readonly context: Pick<ClientContext, "connector" | "clock">;
  /** Aborted on close. */
  readonly closing: AbortSignal;
}

export interface CoordinatorCall {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * A client for one transaction coordinator. Connects on the first request, and looks it up again after a disconnect or
 * an error that suggests it moved. It does not hold the connection open, because transactions outlive connections.
 */
export class TransactionCoordinator {
  readonly #options: TransactionCoordinatorOptions;
  #connection: Connection | undefined;
  #connecting: Promise<Connection> | undefined;

  constructor(options: TransactionCoordinatorOptions) {
    this.#options = options;
  }

  /** Sends one request. The caller retries transient errors. */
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
        if (PulsarError.isPulsarError(cause) && cause.code === "NOT_ALLOWED") throw transactionsDisabledError(cause);
        throw cause;
      }
    }
    this.#connection = connection;
    return connection;
  }
}

export function transactionsDisabledError(cause?: PulsarError): NotAllowedError {
  const message = "transactions are disabled on the broker: set transactionCoordinatorEnabled";
  return new NotAllowedError(message, { cause, serverError: cause?.serverError });
}
