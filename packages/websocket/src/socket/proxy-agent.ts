import http from "node:http";
import https from "node:https";

/**
 * Returns an agent with Node's own proxy settings, if it has any. `ws` bypasses the global agent that holds them. That
 * agent is not reused, because it shares connections and TLS sessions with the application's requests.
 */
export function proxyAgent(isSecure: boolean): http.Agent | undefined {
  const { Agent, globalAgent } = isSecure ? https : http;
  const { proxyEnv } = (globalAgent as { readonly options?: { readonly proxyEnv?: unknown } }).options ?? {};
  return proxyEnv ? new Agent({ proxyEnv } as http.AgentOptions) : undefined;
}

/** Whether the URL names this machine. */
export function isLoopback(url: string): boolean {
  return /^(?:(?:.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(new URL(url).hostname);
}
