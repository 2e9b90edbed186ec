import { reservePort } from "@pulsewire/apache-pulsar";
import { Balancer } from "./balancer.ts";
import { type Exit, type FleetSettings, Instance, type Service, type StopSignal } from "./instance.ts";
import { until } from "./until.ts";

const INSTANCES: readonly Service[] = ["hybrid", "hybrid", "hybrid", "express", "express", "worker", "worker"];

/** Owns the services' processes and their balancer. */
export class Fleet {
  readonly balancer: Balancer;
  readonly #instances: Instance[] = [];
  readonly #settings: FleetSettings;
  readonly #log: (line: string) => void;

  constructor(settings: FleetSettings, log: (line: string) => void) {
    this.balancer = new Balancer(settings.callTimeoutMs);
    this.#settings = settings;
    this.#log = log;
  }

  /** Starts the first instances of every service. */
  startAll(): Promise<Instance[]> {
    return Promise.all(INSTANCES.map((service) => this.start(service)));
  }

  /** Resolves once the balancer has found the new instance ready. */
  async start(service: Service): Promise<Instance> {
    const port = await reservePort();
    const name = `${service}-${this.#instances.filter((each) => each.service === service).length + 1}`;
    const instance = new Instance(service, { ...this.#settings, name, port }, this.#log);
    this.#instances.push(instance);
    this.balancer.add(instance);
    await until(`${name} to be ready`, () => {
      this.assertNoneCrashed();
      return this.balancer.isReady(instance);
    });
    this.#log(`${name} is ready`);
    return instance;
  }

  /** Resolves once the process has ended and the balancer has noticed. */
  async stop(instance: Instance, signal: StopSignal): Promise<Exit> {
    this.#log(`${instance.name} gets ${signal}`);
    const exit = await instance.stop(signal);
    this.#log(`${instance.name} ended with ${exit.status}`);
    await until(`the balancer to drop ${instance.name}`, () => !this.balancer.isReady(instance));
    this.balancer.remove(instance);
    return exit;
  }

  /** Restarts each worker that has killed itself, on the same port, as Kubernetes does. Returns their names at once. */
  restartKilledWorkers(): string[] {
    return this.#instances.flatMap((crashed, index) => {
      if (crashed.service !== "worker" || crashed.crashStatus !== "SIGKILL") return [];
      const { service, name, port } = crashed;
      this.#log(`${name} has crashed, and restarts`);
      this.balancer.remove(crashed);
      const instance = new Instance(service, { ...this.#settings, name, port }, this.#log);
      this.#instances[index] = instance;
      this.balancer.add(instance);
      return [name];
    });
  }

  /** Whether the balancer has every instance that was started. */
  get isReady(): boolean {
    return this.#instances.every((instance) => this.balancer.isReady(instance));
  }

  assertNoneCrashed(): void {
    for (const instance of this.#instances) instance.assertNotCrashed();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.balancer.close();
    await Promise.all(this.#instances.map((instance) => instance.stop("SIGKILL")));
  }
}
