import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Express } from "express";
import express from "express";
import express4 from "express-4";
import { onTestFinished } from "vitest";
import { createPulsar, type ExpressPulsar, type ExpressPulsarOptions } from "../src/index.ts";

export const EXPRESS_VERSIONS: readonly { readonly version: string; readonly framework: typeof express }[] = [
  { version: "5", framework: express },
  { version: "4", framework: express4 as unknown as typeof express },
];

export interface Served {
  readonly url: string;
  readonly server: Server;
}

/** Registers a cleanup. Cleanups run after the test in reverse order. */
export function addCleanup(end: () => unknown): void {
  // Test files share this module, so an `afterEach` here would only apply to the first of them.
  onTestFinished(async () => void (await end()));
}

/** Uses long timeouts to tolerate slow machines. Closes after the test. */
export function pulsarFor(options: ExpressPulsarOptions): ExpressPulsar {
  const pulsar = createPulsar({ connectTimeoutMs: 30_000, attachTimeoutMs: 30_000, ...options });
  addCleanup(() => pulsar.close({ timeoutMs: 100 }));
  return pulsar;
}

/** Serves an application until the test ends. */
export async function serve(app: Express): Promise<Served> {
  const server = createServer(app);
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  addCleanup(() => {
    server.close();
    server.closeAllConnections();
  });
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

/** Posts strings and bytes unchanged, and anything else as JSON. */
export function post(url: string, body: unknown, headers: Readonly<Record<string, string>> = {}): Promise<Response> {
  const bytes = typeof body === "string" || body instanceof Uint8Array ? body : JSON.stringify(body);
  return fetch(url, { method: "POST", body: bytes, headers: { "Content-Type": "application/json", ...headers } });
}

export async function read(response: Response): Promise<{ readonly status: number; readonly body: unknown }> {
  return { status: response.status, body: await response.json() };
}

/** The idempotency options of a route that has a single caller. */
export const ONE_CALLER = { match: "request", scope: (): string => "ada" } as const;
