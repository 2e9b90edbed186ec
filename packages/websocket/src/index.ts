// Entry point for Node, Bun and Deno.

export * from "./every-host.ts";
export { PulsarWebSocketClient } from "./pulsar-websocket-client.ts";
