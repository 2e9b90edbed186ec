// Browser entry point. Must not import Node modules.

export { PulsarWebSocketClient } from "./pulsar-websocket-client.browser.ts";
export * from "./shared-exports.ts";
