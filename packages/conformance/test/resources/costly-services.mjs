// Sends invalid values through each way in, with the library that the argument names.
import "reflect-metadata";
import { equal, match, ok } from "node:assert/strict";
import { once } from "node:events";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EmbeddedBroker } from "@pulsewire/broker";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { PulsarEvent, PulsarRequest, PulsarServer } from "@pulsewire/nestjs";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { WebSocket } from "ws";
import { z } from "zod";
import { FIELDS, LIBRARIES, nested } from "./costly-values.mjs";

const { comment } = LIBRARIES[process.argv[2]]();
const anything = z.unknown();
const request = (name, validator, reply) => defineRequest({ name, validator, reply, avroDefinition: false });
const comments = defineTopic({ name: "comments", validator: comment });
const check = request("check", comment, anything);

const broker = await EmbeddedBroker.start();
const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
const { client } = pulsar;
const caller = createCaller({ client });
const server = express()
  .use(express.json())
  .post("/defined", pulsar.publish({ topic: comments }))
  .post("/validate", pulsar.publish({ topic: "other", validate: comment }))
  .post("/request", async ({ body }, response) => response.json(await caller.requestFrom(check, body)))
  .use(pulsar.errorHandler())
  .listen(0, "127.0.0.1");
pulsar.websocket({ allowTopics: [{ topic: comments, publish: true }] }).attach(server);
await once(server, "listening");
const host = `127.0.0.1:${server.address().port}`;

const handled = [];
class Handlers {
  event(value) {
    handled.push(value);
  }
  check() {
    return "valid";
  }
  echo(value) {
    return value;
  }
}
const decorators = {
  event: PulsarEvent(comments),
  check: PulsarRequest(check),
  echo: PulsarRequest(request("echo", anything, anything)),
};
for (const [name, decorate] of Object.entries(decorators))
  decorate(Handlers.prototype, name, Object.getOwnPropertyDescriptor(Handlers.prototype, name));
Controller()(Handlers);
class App {}
Module({ controllers: [Handlers] })(App);
await (
  await NestFactory.createMicroservice(App, { strategy: new PulsarServer({ client, subscription: "nest" }) })
).listen();
await client.createWorker({
  topic: comments,
  subscription: "worker",
  concurrency: 50,
  handler: (value) => void handled.push(value),
});

const producer = await client.createProducer({ topic: "comments" });
const deadLetters = await Promise.all(
  ["worker", "nest"].map((name) => client.subscribe({ topic: `comments-${name}-DLQ`, subscription: "test" })),
);
const socket = new WebSocket(`ws://${host}/ws/v2/producer/persistent/public/default/comments`);
await once(socket, "open");

const post = (path, body) =>
  fetch(`http://${host}${path}`, { method: "POST", headers: { "content-type": "application/json" }, body });

function expectReason(text, pattern) {
  match(text, pattern);
  ok(text.length < 1500, `the reason has ${text.length} characters`);
}

async function expectDeadLetters(json, reason, count) {
  await Promise.all(Array.from({ length: count }, () => producer.send({ value: Buffer.from(json) })));
  for (const consumer of deadLetters) {
    for (let index = 0; index < count; index++)
      expectReason((await consumer.receive()).properties["pw-reason"], reason);
  }
}

const LIMIT = /limit of \d+ bytes \(maxValidationBytes\)/;
const COUNT = /id: .* and \d+ more issues/;
for (const [json, reason] of [
  [nested(31, 9900), LIMIT],
  // ArkType stays just below the limit, so it collects all these issues.
  [nested(31, 9000), /maxValidationBytes|more issues/],
  [nested(450), /maxValidationBytes|more issues|64 levels/],
  [nested(1, 5000), COUNT],
]) {
  for (const path of ["/defined", "/validate", "/request"]) {
    const response = await post(path, json);
    const text = await response.text();
    equal(response.status, 422, path);
    ok(text.length < 80_000);
    if (reason === LIMIT) match(text, LIMIT);
  }
  socket.send(JSON.stringify({ payload: Buffer.from(json).toString("base64") }));
  expectReason(JSON.parse((await once(socket, "message"))[0]).errorMsg, reason);
  await expectDeadLetters(json, reason, 1);
  for (const unchecked of [request("check", anything, anything), request("echo", anything, comment)])
    expectReason(await caller.requestFrom(unchecked, JSON.parse(json)).catch((error) => error.message), reason);
}

// Their errors are all in memory while the dead letters are being sent.
await expectDeadLetters(nested(1, 8000), COUNT, 50);

equal((await post("/defined", nested(20, 0, FIELDS))).status, 202);
for (const name of ["worker", "nest"]) await broker.waitUntilHandled(comments, name);
equal(handled.length, 2);
process.exit(0);
