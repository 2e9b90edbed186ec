import type { IncomingMessage } from "node:http";
import { clearTimeout, setTimeout } from "@pulsewire/protocol/internal";

/** Large enough for a schema, the largest legitimate body. */
export const MAX_HTTP_BODY_BYTES: number = 4 * 1024 * 1024;

/** `aborted` means that the client disconnected before sending the whole body. */
export type HttpBody =
  { readonly kind: "complete"; readonly body: Buffer } | { readonly kind: "too-large" } | { readonly kind: "aborted" };

/** How long to drain an oversized body so that the client can receive the response. */
const LINGER_MS = 1000;

/** Buffers up to `maxBytes` of a request body. Never rejects. */
export function readHttpBody(request: IncomingMessage, maxBytes: number = MAX_HTTP_BODY_BYTES): Promise<HttpBody> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    let linger: NodeJS.Timeout | undefined;
    const settle = (body: HttpBody): void => {
      clearTimeout(linger);
      resolve(body);
    };
    const onTooLarge = (): void => {
      chunks.length = 0;
      linger ??= setTimeout(() => settle({ kind: "too-large" }), LINGER_MS).unref();
    };
    if (Number(request.headers["content-length"]) > maxBytes) onTooLarge();
    request.on("data", (chunk: Buffer) => {
      size += chunk.length;
      if (linger === undefined && size <= maxBytes) chunks.push(chunk);
      else onTooLarge();
    });
    request.on("end", () =>
      settle(linger === undefined ? { kind: "complete", body: Buffer.concat(chunks, size) } : { kind: "too-large" }),
    );
    request.on("error", () => settle({ kind: "aborted" }));
    request.on("close", () => settle({ kind: "aborted" }));
  });
}
