import { join } from "node:path";
import { expect, inject, it } from "vitest";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { runProgram } from "../src/run-program.ts";

const use = `
const id = MessageId.of({ ledgerId: 2n ** 60n, entryId: 7n });
if (!MessageId.fromBytes(id.toBytes()).equals(id)) throw new Error("the message id changed in a round trip");
const client = new PulsarClient({ serviceUrl: "pulsar://localhost:6650" });
client.close().then(() => console.log("closed", id.ledgerId));
`;

it("runs as ES modules", () => {
  const folder = createOutsideFolder({
    "main.mjs": `import { PulsarClient } from "@pulsewire/client"; import { MessageId } from "@pulsewire/protocol"; ${use}`,
  });
  expect(runProgram(process.execPath, ["main.mjs"], folder)).toEqual({
    code: 0,
    output: "closed 1152921504606846976n\n",
  });
});

it("runs as CommonJS", () => {
  const folder = createOutsideFolder({
    "main.cjs": `const { PulsarClient } = require("@pulsewire/client"); const { MessageId } = require("@pulsewire/protocol"); ${use}`,
  });
  expect(runProgram(process.execPath, ["main.cjs"], folder)).toEqual({
    code: 0,
    output: "closed 1152921504606846976n\n",
  });
});

const broker = `
EmbeddedBroker.start({ clock: new ManualClock() }).then(async (broker) => {
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const producer = await client.createProducer({ topic: "t" });
  await producer.send({ value: Buffer.from("x") });
  const stored = (await broker.topics.get("t").messages()).map(({ text }) => text);
  await client.close();
  await broker.close();
  console.log(stored.join(), typeof useEmbeddedBroker, BrokerError.is(new BrokerError("TIMEOUT", "late")));
});
`;

it("runs an embedded broker as ES modules", () => {
  const folder = createOutsideFolder({
    "main.mjs": `
      import { BrokerError, EmbeddedBroker, ManualClock } from "@pulsewire/broker";
      import { useEmbeddedBroker } from "@pulsewire/broker/testing";
      import { PulsarClient } from "@pulsewire/client";
      ${broker}`,
  });
  expect(runProgram(process.execPath, ["main.mjs"], folder)).toEqual({ code: 0, output: "x function true\n" });
});

it("runs an embedded broker with a data directory as CommonJS", () => {
  const folder = createOutsideFolder({
    "main.cjs": `
      const { BrokerError, EmbeddedBroker, ManualClock } = require("@pulsewire/broker");
      const { useEmbeddedBroker } = require("@pulsewire/broker/testing");
      const { PulsarClient } = require("@pulsewire/client");
      ${broker.replace("{ clock:", '{ dataDir: "data", clock:')}`,
  });
  expect(runProgram(process.execPath, ["main.cjs"], folder)).toEqual({ code: 0, output: "x function true\n" });
});

const webSocket = `
const client = new PulsarWebSocketClient({ serviceUrl: "ws://localhost:8080" });
const known = PulsarError.isPulsarError(new TimeoutError("late"));
client.close().then(() => console.log(client.state, known, MessageId.earliest.toBase64()));
`;

it("loads the WebSocket client as ESM and CommonJS, with errors that the binary client recognises", () => {
  const folder = createOutsideFolder({
    "main.mjs": `import { MessageId, PulsarWebSocketClient, TimeoutError } from "@pulsewire/websocket";
      import { PulsarError } from "@pulsewire/client"; ${webSocket}`,
    "main.cjs": `const { MessageId, PulsarWebSocketClient, TimeoutError } = require("@pulsewire/websocket");
      const { PulsarError } = require("@pulsewire/client"); ${webSocket}`,
  });
  for (const file of ["main.mjs", "main.cjs"]) {
    const result = runProgram(process.execPath, [file], folder);
    expect(result).toEqual({ code: 0, output: "closed true CP///////////wEQ////////////ATAA\n" });
  }
});

const application = `
const pulsar = createPulsar({ serviceUrl: "pulsar://localhost:6650" });
const server = express().get("/livez", pulsar.liveness()).listen(0, async () => {
  const { status } = await fetch("http://localhost:" + server.address().port + "/livez");
  await pulsar.gracefulShutdown(server)();
  console.log(status, pulsar.client.state);
});
`;

it("serves an Express app as ESM and CommonJS, then exits cleanly", () => {
  const folder = createOutsideFolder({
    "main.mjs": `import express from "express"; import { createPulsar } from "@pulsewire/express"; ${application}`,
    "main.cjs": `const express = require("express"); const { createPulsar } = require("@pulsewire/express"); ${application}`,
  });
  for (const file of ["main.mjs", "main.cjs"]) {
    expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: "200 closed\n" });
  }
});

const official = `
const client = new Pulsar.Client({ serviceUrl: "pulsar://localhost:6650" });
client.close().then(() => console.log(Pulsar.MessageId.latest().toString(), Pulsar.LogLevel.toString(1)));
`;

it("loads the pulsar-client API by default import, namespace import and require", () => {
  const folder = createOutsideFolder({
    "default.mjs": `import Pulsar from "@pulsewire/pulsar-client"; ${official}`,
    "whole.mjs": `import * as Pulsar from "@pulsewire/pulsar-client"; ${official}`,
    "main.cjs": `const Pulsar = require("@pulsewire/pulsar-client"); ${official}`,
  });
  for (const file of ["default.mjs", "whole.mjs", "main.cjs"]) {
    const output = "(9223372036854775807,9223372036854775807,-1,-1) INFO\n";
    expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output });
  }
});

it("provides a broker CLI that prints its version and help", () => {
  const command = join(inject("outside"), "node_modules", "@pulsewire", "broker", "bin", "pulsewire-broker.mjs");
  const folder = createOutsideFolder({});
  expect(runProgram(process.execPath, [command, "--version"], folder)).toMatchObject({ code: 0 });
  expect(runProgram(process.execPath, [command, "--help"], folder).output).toContain("--data-dir FOLDER");
  expect(runProgram(process.execPath, [command, "--prot", "1"], folder)).toMatchObject({
    code: 2,
    output: expect.stringContaining("did you mean --port?") as string,
  });
});

it("recognises errors and message ids across the ESM and CommonJS copies", () => {
  const folder = createOutsideFolder({
    "main.mjs": `
      import { createRequire } from "node:module";
      import * as esm from "@pulsewire/client";
      import * as esmProtocol from "@pulsewire/protocol";
      const require = createRequire(import.meta.url);
      const cjs = require("@pulsewire/client");
      const cjsProtocol = require("@pulsewire/protocol");
      const errorOf = ({ PulsarClient }) => { try { new PulsarClient({ serviceUrl: "?" }); } catch (error) { return error; } };
      const protocolErrorOf = ({ FrameDecoder }) => {
        try { new FrameDecoder().decode(new Uint8Array([0xff, 0xff, 0xff, 0xff, 0, 0, 0, 0]), () => {}); } catch (error) { return error; }
      };
      console.log(JSON.stringify({
        copies: esm.PulsarClient !== cjs.PulsarClient,
        instance: errorOf(cjs) instanceof esm.InvalidConfigurationError,
        client: [esm.PulsarError.isPulsarError(errorOf(cjs)), cjs.PulsarError.isPulsarError(errorOf(esm))],
        protocol: [
          esmProtocol.ProtocolError.isProtocolError(protocolErrorOf(cjsProtocol)),
          cjsProtocol.ProtocolError.isProtocolError(protocolErrorOf(esmProtocol)),
        ],
        unrelated: esm.PulsarError.isPulsarError(new Error("not ours")),
        ids: esm.MessageId.earliest.equals(cjs.MessageId.earliest),
      }));
    `,
  });
  const { code, output } = runProgram(process.execPath, ["main.mjs"], folder);
  expect(code, output).toBe(0);
  expect(JSON.parse(output)).toEqual({
    copies: true,
    instance: false,
    client: [true, true],
    protocol: [true, true],
    unrelated: false,
    ids: true,
  });
});
