import { type Actor, type Operation, OperationAttributes } from "./messaging-attributes.ts";

/** Tenants and temporary topics have no limit, so a full cache is emptied. */
export const MAX_CACHED = 2000;

type ByName<V> = Map<string | undefined, V>;

/** By operation, service URL, subscription and topic. Nested maps save building a key for each message. */
const cache: ByName<ByName<ByName<ByName<OperationAttributes>>>> = new Map();
let size = 0;

export function attributesOf(operation: Operation, actor: Actor): OperationAttributes {
  const { serviceUrl, subscription, topic } = actor;
  const known = cache.get(operation)?.get(serviceUrl)?.get(subscription)?.get(topic);
  if (known !== undefined) return known;
  if (size === MAX_CACHED) {
    cache.clear();
    size = 0;
  }
  const created = new OperationAttributes(operation, actor);
  mapAt(mapAt(mapAt(cache, operation), serviceUrl), subscription).set(topic, created);
  size += 1;
  return created;
}

function mapAt<V>(maps: ByName<ByName<V>>, name: string | undefined): ByName<V> {
  const map = maps.get(name) ?? new Map<string | undefined, V>();
  maps.set(name, map);
  return map;
}
