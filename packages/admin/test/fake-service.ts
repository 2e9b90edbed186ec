import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { PulsarAdmin, type PulsarAdminOptions } from "../src/index.ts";

export interface FakeService {
  readonly server: Server;
  readonly url: string;
  /** `line` is the method and the target, as received. */
  readonly requests: { readonly line: string; readonly headers: IncomingHttpHeaders; readonly body: string }[];
}

export type Respond = (response: ServerResponse) => unknown;

export const reply =
  (status: number, body = ""): Respond =>
  (response) =>
    response.writeHead(status).end(body);

/** Accepts every change, and finds nothing to read. */
export const nothingFound: Respond = (response) => reply(response.req.method === "GET" ? 404 : 204)(response);

export const never: Respond = () => {};

/** Starts an HTTP server for the current test. */
export async function serve(respond: Respond = reply(204)): Promise<FakeService> {
  const requests: FakeService["requests"] = [];
  const server = createServer((request, response) => {
    void text(request).then(
      (body) => {
        requests.push({ line: `${request.method} ${request.url}`, headers: request.headers, body });
        respond(response);
      },
      () => response.destroy(),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { server, requests, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

/** Creates an admin client for the current test. */
export function adminOf(serviceUrl: string, options: Partial<PulsarAdminOptions> = {}): PulsarAdmin {
  const admin = new PulsarAdmin({ serviceUrl, ...options });
  onTestFinished(() => admin.close());
  return admin;
}
