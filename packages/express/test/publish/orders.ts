import type { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import type { IdempotencyOptions, IdempotencyRecord, IdempotencyStore, PublishOptions } from "../../src/index.ts";
import { post, pulsarFor, serve } from "../serve.ts";

export const TEA = '{"item":"tea"}';

/** Keeps only the fields that it knows, like a table with two columns. */
export function tableStore(): IdempotencyStore & { readonly rows: Map<string, IdempotencyRecord> } {
  const rows = new Map<string, IdempotencyRecord>();
  const set = async (key: string, { fingerprint, result }: IdempotencyRecord): Promise<void> =>
    void rows.set(key, { fingerprint, result });
  const add = async (key: string, record: IdempotencyRecord) => rows.get(key) ?? (await set(key, record)) ?? undefined;
  return { rows, set, add, delete: async (key) => void rows.delete(key) };
}

/** Returns a function that serves an idempotent route until the test ends. */
export function ordersOn(broker: ReturnType<typeof useEmbeddedBroker>) {
  return async (route: Partial<PublishOptions>, idempotency: IdempotencyOptions) => {
    const topic = typeof route.topic === "string" ? route.topic : broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = express().all("/:shop", express.json(), pulsar.publish({ topic, idempotency, ...route }));
    const { url } = await serve(app);
    const send = async (body = TEA, headers = {}, shop = "a"): Promise<number | "replay"> => {
      const response = await post(`${url}/${shop}`, body, { "Idempotency-Key": "k", ...headers });
      return response.headers.has("idempotent-replayed") ? "replay" : response.status;
    };
    return { pulsar, topic, url, send };
  };
}
