// Follows "A monorepo" in docs/permissions.md, in a project that Nest's own command generates.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, inject, it, onTestFinished } from "vitest";
import { nestPackages } from "../src/nest-versions.ts";
import { npm } from "../src/package-managers.ts";
import { repository } from "../src/repository.ts";
import { runOrThrow, runProgram } from "../src/run-program.ts";

const FILES = {
  "libs/contracts/src/index.ts": `
    import { IsInt } from "class-validator";
    export enum Topics { Orders = "orders" }
    export class Order { @IsInt() cents!: number; }`,
  "apps/billing/src/options.ts": 'export const billingOptions = { server: { subscription: "billing" } };',
  "apps/billing/src/environment.ts": `
    import { plainToInstance } from "class-transformer";
    import { IsInt, IsString, validateSync } from "class-validator";
    class Environment {
      @IsString() DATABASE_URL!: string;
      @IsInt() PORT: number = 3000;
    }
    export function validate(given: Record<string, unknown>) {
      const environment = plainToInstance(Environment, given, { enableImplicitConversion: true });
      const errors = validateSync(environment);
      if (errors.length > 0) throw new Error(errors.toString());
      return environment;
    }`,
  "apps/billing/src/billing.controller.ts": `
    import { Order, Topics } from "@app/contracts";
    import { Controller } from "@nestjs/common";
    import { Payload } from "@nestjs/microservices";
    import { PulsarEvent } from "@pulsewire/nestjs";
    import { BillingService } from "./billing.service";
    @Controller()
    export class BillingController {
      constructor(private readonly service: BillingService) { throw new Error("created a controller"); }
      @PulsarEvent(Topics.Orders) bill(@Payload() order: Order) {}
    }`,
  "apps/billing/src/billing.module.ts": `
    import { Module } from "@nestjs/common";
    import { ConfigModule, ConfigService } from "@nestjs/config";
    import { PulsarModule } from "@pulsewire/nestjs";
    import { BillingController } from "./billing.controller";
    import { BillingService } from "./billing.service";
    import { validate } from "./environment";
    import { billingOptions } from "./options";
    @Module({
      imports: [
        ConfigModule.forRoot({ isGlobal: true, validate }),
        PulsarModule.forRootAsync({
          inject: [ConfigService],
          useFactory: (config: ConfigService) => ({ ...billingOptions, client: { serviceUrl: config.getOrThrow("BROKER") } }),
        }),
        PulsarModule.forFeature([{ producer: { topic: "invoices" } }]),
      ],
      controllers: [BillingController],
      providers: [BillingService],
    })
    export class BillingModule {}`,
};

it("plans a NestJS monorepo without a build and without its secrets", () => {
  const root = mkdtempSync(join(tmpdir(), "pulsewire-monorepo-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  writeFileSync(join(root, "package.json"), "{}");
  const outside = inject("outside");
  const tarballs = readdirSync(outside).flatMap((file) => (file.endsWith(".tgz") ? join(outside, file) : []));
  const others = ["@nestjs/cli@11.0.24", "@nestjs/config@4", "class-validator@0.14", "class-transformer@0.5"];
  npm(["install", "--ignore-scripts", ...nestPackages("11.2.0"), ...others, ...tarballs], root);
  const nest = join(root, "node_modules/@nestjs/cli/bin/nest.js");
  const shop = join(root, "shop");
  runOrThrow(process.execPath, [nest, "new", "shop", "--skip-install", "--skip-git", "-p", "npm"], root);
  runOrThrow(process.execPath, [nest, "generate", "app", "billing"], shop);

  const recipe = readFileSync(join(repository, "docs/permissions.md"), "utf8").split("### A monorepo")[1] ?? "";
  const [, cluster = ""] = /```ts fragment\n(.*?)```/su.exec(recipe) ?? [];
  const [, variable = "", placeholder = "", command = ""] = /`(\w+)=(\S+) npx pulsewire (.*?)`/u.exec(recipe) ?? [];
  const alias = '"paths": { "@app/contracts": ["libs/contracts/src"] }';
  const tsconfig = readFileSync(join(shop, "tsconfig.json"), "utf8").replace('"paths": {}', alias);
  for (const [name, text] of Object.entries({ ...FILES, "cluster.ts": cluster, "tsconfig.json": tsconfig })) {
    mkdirSync(dirname(join(shop, name)), { recursive: true });
    writeFileSync(join(shop, name), text);
  }
  const args = [join(root, "node_modules/@pulsewire/cli/bin/pulsewire.mjs"), ...command.split(" "), "--offline"];

  expect(runProgram(process.execPath, args, shop)).toEqual({
    code: 2,
    output: expect.stringMatching(/^pulsewire: cannot load cluster.ts: \S+environment.ts:11: .*DATABASE_URL.*\n$/u),
  });
  // The port becomes a number only with decorator metadata.
  const output = runOrThrow(process.execPath, args, shop, { [variable]: placeholder, PORT: "80" });
  expect(output).toContain("/orders --role=billing --actions=consume\n");
  expect(output).toContain("/invoices --role=billing --actions=produce\n");
});
