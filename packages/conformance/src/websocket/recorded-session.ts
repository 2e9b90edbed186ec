import type { IncomingMessage } from "node:http";
import { type ClientOptions, WebSocket } from "ws";

export interface SessionEnd {
  readonly code: number;
  readonly reason: string;
}

export interface UpgradeResponse {
  /** The HTTP status (101 on success), or 0 on a client-side error. */
  readonly status: number;
  readonly body: string;
}

/** A WebSocket session that queues incoming messages so tests can read them one at a time. */
export class RecordedSession {
  readonly webSocket: WebSocket;
  readonly answer: Promise<UpgradeResponse>;
  readonly ended: Promise<SessionEnd>;
  readonly #texts: string[] = [];
  #end: SessionEnd | undefined;
  #wake: () => void = () => {};

  constructor(url: string, protocols: readonly string[] = [], options: ClientOptions = {}) {
    const webSocket = new WebSocket(url, [...protocols], { maxPayload: 2 ** 27, ...options });
    this.webSocket = webSocket;
    webSocket.on("message", (data: Buffer) => {
      this.#texts.push(data.toString());
      this.#wake();
    });
    this.ended = new Promise((resolve) => {
      webSocket.on("close", (code, reason) => {
        this.#end = { code, reason: reason.toString() };
        this.#wake();
        resolve(this.#end);
      });
    });
    this.answer = new Promise((resolve) => {
      webSocket.on("open", () => resolve({ status: 101, body: "" }));
      webSocket.on("error", ({ message }) => resolve({ status: 0, body: message }));
      webSocket.on("unexpected-response", (_request, response) => {
        void readBody(response).then((body) => {
          resolve({ status: response.statusCode ?? 0, body });
          webSocket.terminate();
        });
      });
    });
  }

  /** Returns the next message, or undefined on timeout. Rejects if the session has closed. */
  async next(timeoutMs: number): Promise<string | undefined> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      const text = this.#texts.shift();
      if (text !== undefined) return text;
      if (this.#end !== undefined) throw new Error(`the session has closed: ${JSON.stringify(this.#end)}`);
      const remainingMs = deadline - performance.now();
      if (remainingMs <= 0) return undefined;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, remainingMs);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }
}

async function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of response) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
}
