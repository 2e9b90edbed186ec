import { expect, it } from "vitest";
import { extractExamples } from "../src/find-examples.ts";
import { findPrograms } from "../src/find-programs.ts";

const fence = "```";
const comment = (...lines: string[]): string => ["  /**", ...lines.map((line) => `   * ${line}`), "   */"].join("\n");

it("finds an example's code, its line and the name that it describes", () => {
  const example = comment("Opens it.", "@example", `${fence}ts`, "if (ready)", "  open();", fence);
  expect(extractExamples(`/** A door. */\nexport class Door {\n${example}\n  static async open() {}\n}`)).toEqual([
    { title: "open", line: 6, language: "ts", runner: "node", source: "if (ready)\n  open();\n", steps: [] },
  ]);
});

it("rejects an example that no test would compile", () => {
  expect(() => extractExamples(`${comment("@example", "open();")}\nopen() {}`)).toThrow("@example of open has no ts");
});

it("has an example for each main entry point", () => {
  const examples = findPrograms().filter(({ document }) => document.endsWith(".ts"));
  expect(examples.map(({ document, title }) => `${document.split("/")[1]}: ${title}`).toSorted()).toEqual([
    "admin: PulsarAdmin",
    "broker: EmbeddedBroker",
    "client: PulsarClient",
    "client: createCaller",
    "client: createProducer",
    "client: createReader",
    "client: createWorker",
    "client: subscribe",
    "compat: Client",
    "express: createPulsar",
    "gateway: WebSocketGateway",
    "nestjs: PulsarEvent",
    "nestjs: PulsarServer",
    "nestjs: forRoot",
    "protocol: defineRequest",
    "protocol: defineTopic", // with a schema
    "protocol: defineTopic", // with a validator
    "protocol: defineTopic", // with topicPer
    "websocket: PulsarWebSocketClient", // in Node
    "websocket: PulsarWebSocketClient", // in a browser
    "websocket: followEvents",
  ]);
});
