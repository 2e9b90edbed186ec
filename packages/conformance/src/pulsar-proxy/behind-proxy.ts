import { quickStart, startProxy } from "@pulsewire/apache-pulsar";
import type { BrokerAdapter, OwnBroker, OwnBrokerOptions } from "../broker/broker-adapter.ts";
import { profiles } from "../run/profiles.ts";

/** Puts Apache Pulsar's proxy in front of each single broker that a test starts, except those with credentials. */
export function behindProxy(adapter: BrokerAdapter): BrokerAdapter {
  const wrap = async (broker: OwnBroker, { auth, tls, advertisedListeners }: OwnBrokerOptions): Promise<OwnBroker> =>
    auth || tls || advertisedListeners ? broker : await withProxy(broker);
  return {
    ...adapter,
    borrow: async (profile) => await wrap(await adapter.borrow(profile), profiles[profile]),
    startOwn: async (options = {}) => await wrap(await adapter.startOwn(options), options),
  };
}

async function withProxy(target: OwnBroker): Promise<OwnBroker> {
  const proxy = await startProxy(target, quickStart).catch(async (error: unknown) => {
    await target.close();
    throw error;
  });
  const close = async (): Promise<void> => void (await Promise.all([proxy.close(), target.close()]));
  const replaced: Record<PropertyKey, unknown> = { serviceUrl: proxy.serviceUrl, directUrl: target.serviceUrl, close };
  // Brokers are class instances with getters and private fields, which a copy would lose.
  return new Proxy(target, {
    get: (_, name) => {
      const value: unknown = Object.hasOwn(replaced, name) ? replaced[name] : Reflect.get(target, name);
      return typeof value === "function" ? (value.bind(target) as unknown) : value;
    },
  });
}
