import { internalsOf } from "@pulsewire/client/internal";
import { untilAborted } from "@pulsewire/protocol/internal";
import { RefusedError } from "../upgrade/refusal.ts";
import type { Credentials } from "./credentials.ts";
import type { ClientFactory, GatewayClient } from "./gateway-client.ts";

/** A client borrowed by a session. */
export interface ClientLease {
  readonly client: GatewayClient;
  /** Call once. With `linger`, an unused client stays open briefly for reuse. */
  readonly release: (how: { readonly linger: boolean }) => void;
}

export interface ClientPool {
  /**
   * Rejects with the factory's error or the signal's reason.
   *
   * @param onRefused called if the broker rejects the credentials while the lease is held
   */
  lease(credentials: Credentials, onRefused: () => void, signal: AbortSignal): Promise<ClientLease>;
  /** Closes the pool's own clients, pending ones once they resolve. Stops waiting on abort. Never rejects. */
  close(signal?: AbortSignal): Promise<void>;
}

interface Shared {
  readonly client: Promise<GatewayClient>;
  /** False while the factory is pending. It may never settle. */
  isCreated: boolean;
  isEnded?: true;
  /** The `onRefused` callback of each session that uses the client. */
  readonly users: Set<() => void>;
  timer: NodeJS.Timeout | undefined;
}

/** Keeps an unused client open so that a reconnecting WebSocket client can reuse it. */
const LINGER_MS = 10_000;

/** Wraps a single client that the application owns and closes. */
export function singleClientPool(client: GatewayClient): ClientPool {
  // Refuses a client of another version before any session needs it.
  internalsOf(client);
  const lease = { client, release: () => {} };
  return { lease: () => Promise.resolve(lease), close: () => Promise.resolve() };
}

/** Shares one client among all sessions with the same credentials. */
export class PerCredentialClientPool implements ClientPool {
  readonly #create: ClientFactory;
  readonly #shared: Map<string | undefined, Shared> = new Map();
  readonly #closing: Set<Promise<void>> = new Set();

  constructor(create: ClientFactory) {
    this.#create = create;
  }

  async lease(credentials: Credentials, onRefused: () => void, signal: AbortSignal): Promise<ClientLease> {
    const { authorization } = credentials;
    let shared = this.#shared.get(authorization);
    if (shared === undefined) {
      shared = this.#createEntry(credentials);
      this.#shared.set(authorization, shared);
    }
    clearTimeout(shared.timer);
    const user = (): void => onRefused();
    shared.users.add(user);
    try {
      const client = await untilAborted(signal, () => shared.client);
      return { client, release: ({ linger }) => this.#release(authorization, shared, user, linger) };
    } catch (error) {
      // After a timeout, new sessions must not wait for the same call.
      if (error instanceof RefusedError && !shared.isCreated) this.#forget(authorization, shared);
      this.#release(authorization, shared, user, false);
      throw error;
    }
  }

  async close(signal?: AbortSignal): Promise<void> {
    for (const [authorization, shared] of this.#shared) this.#end(authorization, shared);
    await untilAborted(signal, () => Promise.all(this.#closing)).catch(() => {});
  }

  #createEntry(credentials: Credentials): Shared {
    const users: Shared["users"] = new Set();
    const onRefused = (): void => {
      for (const notify of users) notify();
    };
    const create = async (): Promise<GatewayClient> => {
      const client = await this.#create(credentials, { onRefused });
      if (typeof client !== "object" || client === null) throw new TypeError("the factory must return a PulsarClient");
      return client;
    };
    const shared: Shared = { client: create(), isCreated: false, users, timer: undefined };
    shared.client.then(
      () => {
        shared.isCreated = true;
      },
      // Let the next session retry.
      () => this.#forget(credentials.authorization, shared),
    );
    return shared;
  }

  #release(authorization: string | undefined, shared: Shared, user: () => void, linger: boolean): void {
    shared.users.delete(user);
    if (shared.users.size > 0 || shared.isEnded) return;
    if (!linger || this.#shared.get(authorization) !== shared) this.#end(authorization, shared);
    else shared.timer = setTimeout(() => this.#end(authorization, shared), LINGER_MS).unref();
  }

  #forget(authorization: string | undefined, shared: Shared): void {
    if (this.#shared.get(authorization) === shared) this.#shared.delete(authorization);
  }

  #end(authorization: string | undefined, shared: Shared): void {
    shared.isEnded = true;
    clearTimeout(shared.timer);
    this.#forget(authorization, shared);
    const closed = shared.client.then((client) => client.close()).catch(() => {});
    // Don't wait for a pending factory. Its client is closed when it resolves.
    if (!shared.isCreated) return;
    this.#closing.add(closed);
    void closed.then(() => this.#closing.delete(closed));
  }
}
