import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { PulsarWebSocketClient } from "../../src/index.browser.ts";

/** A browser's socket that opens, and then delivers two messages. */
class SocketWithBacklog {
  readonly readyState = 1;
  onopen?: () => void;
  onmessage?: (event: { readonly data: string }) => void;
  onclose?: (event: { readonly code: number; readonly reason: string }) => void;

  constructor() {
    queueMicrotask(() => {
      this.onopen?.();
      for (const entry of [0, 1]) {
        const messageId = btoa(String.fromCharCode(8, 1, 16, entry));
        this.onmessage?.({ data: JSON.stringify({ messageId, payload: "", publishTime: new Date().toISOString() }) });
      }
    });
  }

  send(): void {}

  close(): void {
    queueMicrotask(() => this.onclose?.({ code: 1000, reason: "" }));
  }
}

const receivers = {
  consumer: async (client: PulsarWebSocketClient) => {
    const consumer = await client.subscribe({ topic: "orders", subscription: "page" });
    return () => consumer.receive();
  },
  reader: async (client: PulsarWebSocketClient) => {
    const reader = await client.createReader({ topic: "orders", startMessageId: "earliest" });
    return () => reader.readNext();
  },
};

// Node's own globals stand in for the polyfills. A hidden tab delays a timer by up to a minute.
it.each(Object.entries(receivers))("waits for no timer in a page's busy %s, despite setImmediate", async (_, open) => {
  vi.stubGlobal("WebSocket", SocketWithBacklog);
  onTestFinished(() => void vi.unstubAllGlobals());
  const client = new PulsarWebSocketClient({ serviceUrl: "ws://localhost", logger: { ...silentLogger } });
  onTestFinished(() => client.close());
  const receive = await open(client);
  await receive();
  for (const endMs = performance.now() + 25; performance.now() < endMs;);
  const nextTurn = new Promise((resolve) => setImmediate(resolve, "the event loop ran first"));
  expect(await Promise.race([receive().then(() => "received"), nextTurn])).toBe("received");
});
