const MIN_DELETES = 1000;

/**
 * A map that gains and loses a key per message. Once V8 has moved a Map to the old generation, its discarded tables keep
 * their values alive until a full collection, which doubles a worker's memory. So the Map is replaced now and then.
 */
export class BusyMap<K, V> {
  #map: Map<K, V> = new Map();
  #deletes = 0;

  get(key: K): V | undefined {
    return this.#map.get(key);
  }

  set(key: K, value: V): void {
    this.#map.set(key, value);
  }

  delete(key: K): void {
    this.#map.delete(key);
    if (++this.#deletes < MIN_DELETES + 10 * this.#map.size) return;
    this.#map = new Map(this.#map);
    this.#deletes = 0;
  }
}
