import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { it } from "vitest";
import { compiledFolder, compiledName } from "../../src/compile-programs.ts";
import { repository } from "../../src/find-programs.ts";
import { expectSuccess } from "../../src/run-program.ts";
import type { Step } from "../../src/steps.ts";

/** Starts the real SDK with a transport that prints events instead of sending them. */
const init = `
import * as Sentry from "@sentry/node";
const send = async ([, items]) => {
  for (const [{ type }, { user, tags, exception }] of items) {
    if (type !== "event") continue;
    console.log(\`\${exception.values[0].value}, user \${user?.id}, topic \${tags?.topic}\`);
  }
  return {};
};
Sentry.init({
  dsn: "https://key@sentry.invalid/1",
  spotlight: false,
  transport: () => ({ send, flush: async () => true }),
  // Both messages fail with the same error, which Dedupe would report once.
  integrations: (defaults) => defaults.filter(({ name }) => name !== "Dedupe"),
});
`;

/** A failing service around the recipe. It is plain JavaScript, so decorators are called as functions. */
const serviceWith = (recipe: string): string => `
import { Controller, Module, UseFilters } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { getPulsarServerToken, PulsarContext, PulsarEvent, PulsarModule } from "@pulsewire/nestjs";
class Billing {
  bill(order) {
    if (order.customer) Sentry.setUser({ id: order.customer });
    throw new Error("the card was declined");
  }
}
PulsarEvent("orders")(Billing.prototype, "bill", Object.getOwnPropertyDescriptor(Billing.prototype, "bill"));
Controller()(Billing);
class AppModule {}
const options = { client: { serviceUrl: process.env.PULSAR_SERVICE_URL }, server: { subscription: "billing" } };
Module({ imports: [PulsarModule.forRoot(options)], controllers: [Billing] })(AppModule);
const app = await NestFactory.createMicroservice(AppModule, PulsarModule.microservice());
${recipe}
UseFilters(sentryFilter)(Billing);
await app.listen();
`;

it("gives each message its own Sentry scope with the recipe of the NestJS reference", async () => {
  const document = "docs/reference/nestjs.md";
  const recipe = /# Sentry\n.*?```ts fragment\n(.*?)```/su.exec(readFileSync(join(repository, document), "utf8"))?.[1];
  if (recipe === undefined) throw new Error("the reference has no Sentry recipe");
  const topic = "persistent://public/default/orders";
  const steps: Step[] = [
    { kind: "send", topic, value: '{"customer":"c7"}' },
    { kind: "send", topic, value: "{}" },
    { kind: "prints", text: `the card was declined, user c7, topic ${topic}` },
    { kind: "prints", text: `the card was declined, user undefined, topic ${topic}` },
    { kind: "prints", text: "failed attempt 2 of 10" },
    { kind: "stop" },
  ];
  const source = `${init}${serviceWith(recipe.replaceAll(/: (unknown|PulsarServer)/gu, ""))}`;
  const program = {
    document,
    title: "Sentry",
    line: 0,
    name: "sentry",
    language: "js",
    runner: "node",
    source,
    steps,
  } as const;
  writeFileSync(join(compiledFolder, compiledName(program)), source);
  await using broker = await EmbeddedBroker.start();
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  await expectSuccess(program, { serviceUrl, adminUrl, webSocketUrl: adminUrl.replace("http", "ws") });
});
