import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, expect, it } from "vitest";
import { AdminClient } from "../../src/admin/admin-client.ts";
import { isLauncherError } from "../../src/errors.ts";

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

const serve = async (handler: (request: IncomingMessage, response: ServerResponse) => void): Promise<string> => {
  const server = createServer(handler).listen(0, "127.0.0.1");
  servers.push(server);
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
};

it("keeps the token when following a redirect", async () => {
  const owner = await serve((request, response) => {
    response.end(JSON.stringify({ token: request.headers.authorization, method: request.method, path: request.url }));
  });
  const other = await serve((request, response) => {
    response.writeHead(307, { location: `${owner}${request.url}` }).end();
  });
  const admin = new AdminClient(other, { token: "abc" });
  expect(await admin.request("PUT", "/admin/v2/x", 3)).toEqual({
    token: "Bearer abc",
    method: "PUT",
    path: "/admin/v2/x",
  });
});

it("includes the status and body of a failed response in the error", async () => {
  const url = await serve((_, response) => {
    response.writeHead(409).end('{"reason":"exists"}');
  });
  const error: unknown = await new AdminClient(url).createTopic("t").catch((reason: unknown) => reason);
  expect(isLauncherError(error)).toBe(true);
  expect(error).toMatchObject({ code: "ADMIN_REQUEST_FAILED", status: 409, body: '{"reason":"exists"}' });
  expect(String(error)).toContain(`PUT ${url}/admin/v2/persistent/public/default/t failed with status 409`);
});

it("reports status 0 when there is no response", async () => {
  const url = await serve((_, response) => {
    response.destroy();
  });
  await expect(new AdminClient(url).brokers()).rejects.toMatchObject({ code: "ADMIN_REQUEST_FAILED", status: 0 });
});

it("stops following a redirect loop", async () => {
  const url = await serve((_, response) => {
    response.writeHead(307, { location: "/again" }).end();
  });
  await expect(new AdminClient(url).brokers()).rejects.toMatchObject({ status: 307 });
});

it("returns a non-JSON body as text and an empty body as undefined", async () => {
  const url = await serve((request, response) => {
    response.end(request.url === "/text" ? "ok" : "");
  });
  const admin = new AdminClient(url);
  expect(await admin.request("GET", "/text")).toBe("ok");
  expect(await admin.request("GET", "/nothing")).toBeUndefined();
});

it("returns message ids as bigints", async () => {
  const url = await serve((_, response) => {
    response.end('{"ledgerId":12,"entryId":-1,"partitionIndex":-1}');
  });
  expect(await new AdminClient(url).terminateTopic("t")).toEqual({ ledgerId: 12n, entryId: -1n });
});
