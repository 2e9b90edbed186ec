// Entry point for Node, Bun and Deno.

export { PulsarWebSocketClient } from "./pulsar-websocket-client.ts";
export * from "./shared-exports.ts";
