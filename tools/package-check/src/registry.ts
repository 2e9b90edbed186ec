import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { npm } from "./package-managers.ts";

export interface WatchedRegistry extends AsyncDisposable {
  /** Environment variables that point npm, pnpm and Yarn at this registry. */
  readonly settings: Readonly<Record<string, string>>;
  /** The requests for a Pulsewire package, which were all refused. */
  readonly requestsForUs: readonly string[];
  /** Counts all requests, which shows that a package manager uses this registry. */
  requestCount(): number;
}

/** Starts a registry that redirects to the machine's own, except for the names that match `ours`. */
export async function watchRegistry(ours = /pulsewire|pulsar-client/u): Promise<WatchedRegistry> {
  const upstream = npm(["config", "get", "registry", "--loglevel=error"], tmpdir()).trim().replace(/\/$/u, "");
  const requestsForUs: string[] = [];
  let count = 0;
  const server = createServer(({ method, url = "" }, response) => {
    count++;
    const isOurs = ours.test(url);
    if (isOurs) requestsForUs.push(url);
    // Audits are POST requests. They list everything that is installed, so they stay here too.
    if (method === "POST") response.setHeader("Content-Type", "application/json").end("{}");
    else if (isOurs) response.writeHead(404).end();
    else response.writeHead(302, { Location: `${upstream}${url}` }).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const settings = {
    npm_config_registry: url,
    // Lets npm use its cached tarballs. Not prefer_offline: `npm ci` may have older cached metadata than `npm install`.
    npm_config_replace_registry_host: "never",
    pnpm_config_registry: url,
    YARN_REGISTRY: url,
    YARN_NPM_REGISTRY_SERVER: url,
    YARN_UNSAFE_HTTP_WHITELIST: "127.0.0.1",
  };
  const close = async (): Promise<void> => {
    server.close().closeAllConnections();
    await once(server, "close");
  };
  return { settings, requestsForUs, requestCount: () => count, [Symbol.asyncDispose]: close };
}
