import { get, Server } from "node:http";
import { text } from "node:stream/consumers";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { EXPRESS_VERSIONS, pulsarFor, serve } from "../serve.ts";

it.each(EXPRESS_VERSIONS)("names a missing Upgrade header on Express $version", async ({ framework }) => {
  const warn = vi.fn();
  const pulsar = pulsarFor({ serviceUrl: "pulsar://127.0.0.1:1", logger: { ...silentLogger, warn } });
  const { server, url } = await serve(framework().use((_request, response) => void response.send("home")));
  const detach = pulsar.websocket({ allowTopics: "any", path: "/live" }).attach(server);
  const handshake = (path: string): Promise<string> =>
    new Promise((resolve) => {
      get(url + path, { headers: { "Sec-WebSocket-Key": "key" } }, (response) => resolve(text(response)));
    });
  const endpoint = "/live/v2/reader/persistent/public/default/t";
  expect(await handshake(endpoint)).toContain("Upgrade: websocket");
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("Upgrade"), { code: "PULSEWIRE_MISSING_UPGRADE" });
  expect(await handshake("/other")).toBe("home");
  expect(await (await fetch(url + endpoint)).text()).toBe("home");
  detach();
  expect(await handshake(endpoint)).toBe("home");
});

it("passes requests to instrumentation that starts later, and restores the server when detached", () => {
  const pulsar = pulsarFor({ serviceUrl: "pulsar://127.0.0.1:1" });
  const server = new Server();
  const detach = pulsar.websocket({ allowTopics: "any" }).attach(server);
  const emit = vi.spyOn(Server.prototype, "emit");
  onTestFinished(() => emit.mockRestore());
  const request = { headers: {} };
  server.emit("request", request, undefined);
  expect(emit).toHaveBeenCalledWith("request", request, undefined);
  detach();
  expect(Object.hasOwn(server, "emit")).toBe(false);
});
