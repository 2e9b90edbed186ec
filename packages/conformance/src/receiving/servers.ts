import { defaultSettings } from "@pulsewire/apache-pulsar";
import type { BrokerAdapter, OwnBroker } from "../broker/broker-adapter.ts";
import { startBrokerCommand } from "./broker-command.ts";

export type Server = Pick<OwnBroker, "serviceUrl" | "adminUrl" | "admin" | "dir" | "start" | "stop" | "close"> & {
  /** Set if the broker requires tokens. */
  readonly tokenOf?: (role: string) => string;
};

export type ServerName = "shared" | "secured" | "own" | "second" | "command in memory" | "command on disk";

/** More than a cell needs, but few enough to use up ledger numbers quickly. */
export const ENTRIES_PER_LEDGER = 16;

const OWN_SETTINGS = {
  // These have no broker entry metadata, with which a search by time would ignore the backdated publish times.
  ...defaultSettings,
  brokerDeleteInactiveTopicsEnabled: false,
  managedLedgerMaxEntriesPerLedger: ENTRIES_PER_LEDGER,
  managedLedgerMinLedgerRolloverTimeMinutes: 0,
};

/** Starts each broker on first use, and keeps it for the later disruptions. */
export class Servers {
  readonly adapter: BrokerAdapter;
  readonly #started = new Map<ServerName, Promise<Server>>();

  constructor(adapter: BrokerAdapter) {
    this.adapter = adapter;
  }

  get(name: ServerName): Promise<Server> {
    const server = this.#started.get(name) ?? this.#start(name);
    this.#started.set(name, server);
    return server;
  }

  async close(): Promise<void> {
    await Promise.allSettled([...this.#started.values()].map(async (server) => (await server).close()));
  }

  async #start(name: ServerName): Promise<Server> {
    switch (name) {
      case "shared": {
        const refuse = (): Promise<void> => Promise.reject(new Error("cannot restart the shared broker"));
        return { ...this.adapter.shared, start: refuse, stop: refuse, close: async () => {} };
      }
      case "secured": {
        const broker = await this.adapter.borrow("secured");
        return Object.assign(broker, { tokenOf: broker.token });
      }
      case "own":
      case "second":
        return await this.adapter.startOwn({ config: OWN_SETTINGS });
      case "command in memory":
        return await startBrokerCommand("memory");
      case "command on disk":
        return await startBrokerCommand("disk");
    }
  }
}
