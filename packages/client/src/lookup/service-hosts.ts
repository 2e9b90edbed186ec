import type { Random } from "@pulsewire/protocol/internal";
import type { HostPort } from "../connection/broker-address.ts";

/** Rotates through the hosts of a service URL on failure. Starts at a random host to spread clients across them. */
export class ServiceHosts {
  readonly #hosts: readonly HostPort[];
  #index: number;

  /** @param hosts at least one */
  constructor(hosts: readonly HostPort[], random: Random) {
    this.#hosts = hosts;
    this.#index = Math.floor(random() * hosts.length);
  }

  get count(): number {
    return this.#hosts.length;
  }

  get current(): HostPort {
    const host = this.#hosts[this.#index];
    if (host === undefined) throw new RangeError("a service URL must have at least one host");
    return host;
  }

  /** Moves to the next host. Concurrent failures of the same host advance only once. */
  onFailed(host: HostPort): void {
    if (host === this.current) this.#index = (this.#index + 1) % this.#hosts.length;
  }
}
