import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Schema, TokenAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { cliJson, jsonLines, runCli } from "../../../src/cli/run-cli.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Tests for the `pulsewire` command. */
export function cli(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("is diagnosed by pulsewire doctor, one step at a time", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topics.grantPermission(topic, "reader", ["consume"]);
    const failure = async (...flags: string[]): Promise<unknown> => {
      const { code, stdout } = await runCli(context, [
        "doctor",
        topic,
        "--service-url",
        broker.serviceUrlTls ?? "",
        // This URL has no TLS, so its lookups reach another port of the same broker.
        "--admin-url",
        broker.adminUrl,
        ...flags,
      ]);
      return { code, ...jsonLines(stdout).find(({ status }) => status === "fail") };
    };
    const trust = ["--tls-trust-certs", broker.tls?.caFile ?? ""];
    expect(await failure()).toMatchObject({
      code: 3,
      check: "TLS",
      advice: expect.stringContaining("--tls-trust-certs"),
    });
    expect(await failure(...trust, "--token", "not.a.token")).toMatchObject({ code: 5, check: "authentication" });
    expect(await failure(...trust, "--token", broker.token("nobody"))).toMatchObject({ code: 5, check: "permission" });
    expect(await failure(...trust, "--token", broker.token("reader"))).toEqual({ code: 0 });
  });

  behaviour("lets a role that may only consume generate a definition, without the admin API", async (context) => {
    const { admin, broker, topic } = context;
    const schema = Schema.json({
      definition: { type: "record", name: "Note", fields: [{ name: "text", type: "string" }] },
    });
    const client = context.connect({ authentication: new TokenAuthentication(broker.token("admin")) });
    await admin.topics.createPartitionedTopic(topic, 2);
    await keepMessages(client, topic);
    await (await client.createProducer({ topic, schema })).send({ value: { text: "a" } });
    await admin.topics.grantPermission(topic, "reader", ["consume"]);
    const run = (role: string) =>
      runCli(context, ["schemas", "generate", topic], {
        env: { PULSAR_TOKEN: broker.token(role), PULSAR_ADMIN_URL: "" },
      });
    expect(await run("reader")).toMatchObject({ code: 0, stderr: expect.stringContaining("Sampled 1 message.") });
    expect(await run("nobody")).toMatchObject({ code: 5, stdout: "" });
  });

  behaviour("accepts pulsewire with the credentials of a client.conf", async (context) => {
    const { broker, topic } = context;
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-conf-"));
    context.onEnd(() => rm(folder, { recursive: true }));
    const file = join(folder, "client.conf");
    // A backslash starts an escape in a client.conf.
    const caFile = broker.tls?.caFile.replaceAll("\\", "/");
    const plugin = "org.apache.pulsar.client.impl.auth.AuthenticationToken";
    await writeFile(
      file,
      `authPlugin=${plugin}\nauthParams=token:${broker.token("admin")}\ntlsTrustCertsFilePath=${caFile}`,
    );
    const flags = [
      "--config",
      file,
      "--service-url",
      broker.serviceUrlTls ?? "",
      "--admin-url",
      broker.adminUrlTls ?? "",
    ];
    expect(await cliJson(context, "produce", topic, "x", ...flags)).toMatchObject([{ topic, stored: 1 }]);
    expect(await cliJson(context, "topics", "show", topic, ...flags)).toMatchObject([{ msgInCounter: 1 }]);
  });
}
