import type { Connection } from "../connection/connection.ts";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import type { TopicConnector } from "../session/session-types.ts";
import type { ServiceHosts } from "./service-hosts.ts";

/** Returns a pooled connection to a service URL host, for requests that any broker can serve. */
export class ServiceConnector implements TopicConnector {
  readonly #pool: Pick<ConnectionPool, "get">;
  readonly #hosts: ServiceHosts;

  constructor(pool: Pick<ConnectionPool, "get">, hosts: ServiceHosts) {
    this.#pool = pool;
    this.#hosts = hosts;
  }

  async connect(_topic: string, { signal }: { readonly signal: AbortSignal }): Promise<Connection> {
    const host = this.#hosts.current;
    try {
      return await this.#pool.get({ logical: host, physical: host }, signal);
    } catch (error) {
      if (!signal.aborted) this.#hosts.onFailed(host);
      throw error;
    }
  }
}
