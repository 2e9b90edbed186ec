import { TypedEmitter } from "@pulsewire/protocol/internal";
import type { BrokerAddress } from "../catalog/ownership.ts";
import { BrokerError } from "../errors.ts";
import { FaultInjector } from "../faults/fault-injector.ts";
import type { ResolvedBrokerOptions } from "../options/resolve-options.ts";
import type { ClientConnection } from "../server/client-connection.ts";
import { assignDataId } from "../storage/data-id.ts";
import { MemoryStorage } from "../storage/memory-storage.ts";
import type { Storage } from "../storage/storage.ts";
import type { BrokerCore } from "./broker-core.ts";
import { type BrokerEndpoint, type EndpointPorts, startEndpoint } from "./broker-endpoint.ts";
import type { BrokerEvents } from "./broker-events.ts";
import { ComposedCore } from "./composed-core.ts";
import { DetachableStorage } from "./detachable-storage.ts";
import { startMaintenance } from "./maintenance.ts";

interface Running {
  readonly core: BrokerCore;
  readonly storage: DetachableStorage;
  readonly brokers: BrokerAddress[];
  readonly endpoints: Map<number, BrokerEndpoint>;
  readonly stopMaintenance: () => void;
}

/** The services that the public API uses. */
export type RuntimeParts = Pick<BrokerCore, "catalog" | "config" | "ownership" | "topics">;

type State =
  { readonly kind: "stopped" } | { readonly kind: "running"; readonly running: Running } | { readonly kind: "closed" };

/**
 * Manages the lifecycle of a core, its storage and its endpoints. Storage and injected faults survive a restart.
 * Everything else is rebuilt from storage.
 */
export class BrokerRuntime {
  readonly options: ResolvedBrokerOptions;
  readonly faults: FaultInjector;
  /** A live view of the current core. @throws BrokerError ALREADY_CLOSED on access if it is not running */
  readonly parts: RuntimeParts;
  readonly events: BrokerEvents;
  #storage: Storage;
  #state: State = { kind: "stopped" };
  /** Each endpoint's ports. Replaced by the bound ports on start, so that a restart reuses them. */
  #ports: EndpointPorts[];
  /** Serializes starts, restarts and shutdowns. */
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(options: ResolvedBrokerOptions, storage: Storage, ports: readonly EndpointPorts[]) {
    this.options = options;
    this.events = new TypedEmitter(options.logger);
    this.parts = liveParts(() => this.#running().core);
    this.#storage = storage;
    this.#ports = [...ports];
    this.faults = new FaultInjector(options.clock);
  }

  /** @throws BrokerError ADDRESS_IN_USE, LISTEN_FAILED, STORAGE_IN_USE, STORAGE_CORRUPT, STORAGE_IO */
  static async start(options: ResolvedBrokerOptions, ports: readonly EndpointPorts[]): Promise<BrokerRuntime> {
    const runtime = new BrokerRuntime(options, await openStorage(options), ports);
    try {
      if (options.hasDataId) assignDataId(runtime.#storage, Date.now());
      await runtime.#start();
    } catch (error) {
      await runtime.close();
      throw error;
    }
    return runtime;
  }

  get isClosed(): boolean {
    return this.#state.kind === "closed";
  }

  /** The running endpoints, sorted by broker id. */
  get endpoints(): readonly BrokerEndpoint[] {
    if (this.#state.kind !== "running") return [];
    return [...this.#state.running.endpoints.values()].sort((a, b) => a.address.brokerId - b.address.brokerId);
  }

  /** @throws BrokerError NOT_FOUND if the broker is not running */
  endpoint(brokerId: number): BrokerEndpoint {
    const endpoint = this.#running().endpoints.get(brokerId);
    if (endpoint === undefined) throw new BrokerError("NOT_FOUND", `broker ${brokerId} is not running`);
    return endpoint;
  }

  *connections(): Iterable<ClientConnection> {
    for (const endpoint of this.endpoints) yield* endpoint.connections();
  }

  /** Restarts with the same ports and storage. @see close for `kill` */
  restart({ kill }: { readonly kill: boolean }): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#state.kind === "closed") throw closedError();
      await this.#stop(kill);
      if (this.options.dataDir !== undefined) {
        await this.#storage.close();
        this.#storage = await openStorage(this.options);
      }
      await this.#start();
    });
  }

  /** Idempotent. With `kill`, clients are not notified and unsaved state is lost. */
  close({ kill = false }: { readonly kill?: boolean } = {}): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#state.kind === "closed") return;
      try {
        await this.#stop(kill);
      } finally {
        this.#state = { kind: "closed" };
        this.faults.clear();
        await this.#storage.close();
      }
    });
  }

  /** Starts an endpoint on its previous ports, unless it is already running. @throws BrokerError NOT_FOUND */
  startEndpoint(brokerId: number): Promise<void> {
    return this.#enqueue(async () => {
      const { brokers, endpoints, core } = this.#running();
      const ports = this.#ports[brokerId];
      if (ports === undefined) throw new BrokerError("NOT_FOUND", `broker ${brokerId} does not exist`);
      if (endpoints.has(brokerId)) return;
      const endpoint = await startEndpoint(core, this.options, {
        brokerId,
        ports,
        events: this.events,
        isSingleBroker: false,
      });
      endpoints.set(brokerId, endpoint);
      brokers.push(endpoint.address);
    });
  }

  /**
   * Stops one endpoint. The others take over its topics.
   *
   * @param kill whether to skip notifying clients
   * @throws BrokerError NOT_FOUND, or NOT_ALLOWED for the last endpoint
   */
  stopEndpoint(brokerId: number, kill: boolean): Promise<void> {
    return this.#enqueue(async () => {
      const { brokers, endpoints, core } = this.#running();
      const endpoint = this.endpoint(brokerId);
      if (endpoints.size === 1)
        throw new BrokerError("NOT_ALLOWED", "cannot stop the last broker: close the cluster instead");
      const owned = [...core.topics.loaded].filter(({ name }) => core.ownership.ownerOf(name)?.brokerId === brokerId);
      brokers.splice(brokers.indexOf(endpoint.address), 1);
      endpoints.delete(brokerId);
      if (kill) await endpoint.close();
      else await endpoint.drain();
      for (const { name } of owned) core.ownership.release(name);
      await Promise.all(owned.map(({ name }) => core.topics.unload(name)));
      await endpoint.close();
    });
  }

  async #start(): Promise<void> {
    const brokers: BrokerAddress[] = [];
    const storage = new DetachableStorage(this.#storage);
    const core = new ComposedCore(this.options, storage, this.faults, brokers);
    const endpoints = new Map<number, BrokerEndpoint>();
    try {
      for (const [brokerId, ports] of this.#ports.entries()) {
        const isSingleBroker = this.#ports.length === 1;
        const endpoint = await startEndpoint(core, this.options, {
          brokerId,
          ports,
          events: this.events,
          isSingleBroker,
        });
        endpoints.set(brokerId, endpoint);
        brokers.push(endpoint.address);
        this.#ports[brokerId] = endpoint.ports;
      }
    } catch (error) {
      await Promise.all([...endpoints.values()].map((endpoint) => endpoint.close()));
      throw error;
    }
    const stopMaintenance = startMaintenance(core);
    this.#state = { kind: "running", running: { core, storage, brokers, endpoints, stopMaintenance } };
  }

  async #stop(kill: boolean): Promise<void> {
    if (this.#state.kind !== "running") return;
    const { core, storage, endpoints, stopMaintenance } = this.#state.running;
    this.#state = { kind: "stopped" };
    stopMaintenance();
    if (kill) {
      // Detach before the first await, because a killed process cannot write anything more.
      storage.detach();
      if (this.options.dataDir !== undefined) this.#storage.halt?.();
      for (const endpoint of endpoints.values()) {
        for (const connection of endpoint.connections()) connection.close("the broker was killed");
      }
    }
    if (!kill) await Promise.all([...endpoints.values()].map((endpoint) => endpoint.drain()));
    // Let topics notify their clients and save their cursors before the connections close.
    await core.topics.close();
    core.transactions.close();
    await Promise.all([...endpoints.values()].map((endpoint) => endpoint.close()));
    await storage.flush();
    storage.detach();
  }

  #running(): Running {
    if (this.#state.kind === "running") return this.#state.running;
    throw closedError();
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(step);
    this.#queue = done.catch(() => {});
    return done;
  }
}

async function openStorage({ dataDir, fsync, maxMemoryBytes, logger }: ResolvedBrokerOptions): Promise<Storage> {
  if (dataDir === undefined) return new MemoryStorage(maxMemoryBytes);
  // Loaded on demand: most brokers keep everything in memory.
  const { openFileStorage } = await import("../storage/file/file-storage.ts");
  return openFileStorage({ dataDir, fsync, maxBytes: maxMemoryBytes, logger });
}

function closedError(): BrokerError {
  return new BrokerError("ALREADY_CLOSED", "the broker is closed");
}

function liveParts(core: () => BrokerCore): RuntimeParts {
  return {
    get catalog() {
      return core().catalog;
    },
    get config() {
      return core().config;
    },
    get ownership() {
      return core().ownership;
    },
    get topics() {
      return core().topics;
    },
  };
}
