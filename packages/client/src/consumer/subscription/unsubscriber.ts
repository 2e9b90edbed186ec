import type { Connection } from "../../connection/connection.ts";
import type { Redirect } from "../../session/session-types.ts";
import type { PartitionContext } from "../partition-context.ts";

interface PendingUnsubscribe {
  readonly connection: Connection;
  /** Set if the broker closed the consumer in the meantime. Handled once the response arrives. */
  closedWith: { readonly redirect: Redirect | undefined } | undefined;
}

/** Deletes a subscription. Concurrent calls run in order, and the first success resolves the rest. */
export class Unsubscriber {
  readonly #partition: PartitionContext<unknown>;
  /** Called once the broker has removed the subscription and the consumer. */
  readonly #onRemoved: () => Promise<void>;
  #running: Promise<void> | undefined;
  #pending: PendingUnsubscribe | undefined;

  constructor(partition: PartitionContext<unknown>, onRemoved: () => Promise<void>) {
    this.#partition = partition;
    this.#onRemoved = onRemoved;
  }

  /** On a broker error, rejects and changes nothing. */
  async unsubscribe(force: boolean | undefined): Promise<void> {
    const running = this.#after(this.#running, force);
    this.#running = running;
    try {
      await running;
    } finally {
      if (this.#running === running) this.#running = undefined;
    }
  }

  /** Returns true if handling is deferred until the UNSUBSCRIBE response. */
  onClosedByBroker(connection: Connection, redirect: Redirect | undefined): boolean {
    if (this.#pending?.connection !== connection) return false;
    this.#pending.closedWith = { redirect };
    return true;
  }

  async #after(before: Promise<void> | undefined, force: boolean | undefined): Promise<void> {
    const isRemoved = await before?.then(
      () => true,
      () => false,
    );
    if (isRemoved !== true) await this.#request(force);
  }

  async #request(force: boolean | undefined): Promise<void> {
    const { session, consumerId, errorContext } = this.#partition;
    const { operationTimeoutMs } = this.#partition.context;
    const connection = await session.whenReady({ timeoutMs: operationTimeoutMs });
    const pending: PendingUnsubscribe = { connection, closedWith: undefined };
    this.#pending = pending;
    try {
      await connection.request("UNSUBSCRIBE", { consumerId, force }, errorContext);
    } catch (error) {
      this.#pending = undefined;
      if (pending.closedWith !== undefined) session.closedByBroker(connection, pending.closedWith.redirect);
      throw error;
    }
    await this.#onRemoved();
  }
}
