// Browser entry point. Must not import Node modules.

export * from "./every-host.ts";
export { PulsarWebSocketClient } from "./pulsar-websocket-client.browser.ts";
