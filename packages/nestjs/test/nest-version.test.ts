import { HttpAdapterHost, ModulesContainer } from "@nestjs/core";
import { ClientProxy, Server } from "@nestjs/microservices";
import { expect, it } from "vitest";
import { PulsarClientProxy, PulsarServer } from "../src/index.ts";
import { ServerDrain } from "../src/module/server-drain.ts";

it("reports NestJS 10 as unsupported", (test) => {
  const addedIn11 = [
    [Server, "status"],
    [ClientProxy, "status"],
    [ModulesContainer, "getRpcTargetRegistry"],
  ] as const;
  for (const [{ prototype }, name] of addedIn11) {
    const descriptor = Object.getOwnPropertyDescriptor(prototype, name) ?? {};
    test.onTestFinished(() => void Object.defineProperty(prototype, name, descriptor));
    Reflect.deleteProperty(prototype, name);
  }
  const client = { serviceUrl: "pulsar://unused.invalid" };
  const unsupported = /NestJS version is unsupported.*11\.2 or later/u;
  expect(() => new PulsarServer({ client, subscription: "s" })).toThrow(unsupported);
  expect(() => new PulsarClientProxy({ client })).toThrow(unsupported);
  expect(() => new ServerDrain(new ModulesContainer(), new HttpAdapterHost(), 0)).toThrow(unsupported);
});
