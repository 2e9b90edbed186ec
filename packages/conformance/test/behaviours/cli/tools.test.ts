// @module-tag long
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { encodeCommand, LookupType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { cliJson, jsonLines, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("pulsewire perf", (behaviour) => {
  behaviour("reports rates and percentiles, also when stopped", async (context) => {
    const { connect, topic } = context;
    await keepMessages(connect(), topic);
    const latencyMs = { p50: expect.any(Number), "p99.9": expect.any(Number) };
    const total = { period: "total", messages: 200, messagesPerSecond: expect.any(Number), latencyMs };
    const common = [topic, "--count", "200"];
    expect((await cliJson(context, "perf", "produce", ...common, "--size", "100")).at(-1)).toMatchObject(total);
    expect((await cliJson(context, "perf", "consume", ...common, "--from", "earliest")).at(-1)).toMatchObject(total);

    const { child, result } = startCli(context, ["perf", "produce", topic, "--rate", "50", "--interval", "50ms"]);
    await once(child.stdout, "data");
    child.kill("SIGINT");
    const { code, stdout } = await result;
    const reports = jsonLines(stdout) as { period: string; messages: number; seconds: number }[];
    expect([code, reports[0]?.period, reports.at(-1)?.period]).toEqual([0, "interval", "total"]);
    expect(reports.at(-1)?.messages).toBeLessThanOrEqual(50 * (reports.at(-1)?.seconds ?? 0) + 2);
  });

  behaviour("keeps no more sends pending than --max-pending", async (context) => {
    const proxy = await context.startProxy();
    const frames: string[] = [];
    proxy.onFrame(({ type }) => {
      if (type === "SEND" || type === "SEND_RECEIPT") frames.push(type);
      return pass;
    });
    const flags = ["--count", "20", "--max-pending", "1", "--no-batch"];
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", context.broker.adminUrl];
    const reports = await cliJson(context, "perf", "produce", context.topic, ...flags, ...urls);
    expect(reports.at(-1)).toMatchObject({ period: "total", messages: 20 });
    expect(frames).toEqual(Array.from({ length: 20 }, () => ["SEND", "SEND_RECEIPT"]).flat());
  });

  behaviour("says when it creates a subscription, and asks before it discards a backlog", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.createSubscription(topic, "billing", "earliest");
    const produced = await cliJson(context, "perf", "produce", topic, "--count", "4", "--no-batch");
    expect(produced.at(-1)).toMatchObject({ messages: 4, cluster: broker.serviceUrl });
    const consume = (name: string) => ["perf", "consume", topic, "-s", name, "--from", "earliest", "--count", "4"];
    const [created, dryRun, declined] = await Promise.all([
      runCli(context, consume("load")),
      cliJson(context, ...consume("billing"), "--dry-run"),
      runCli(context, consume("billing"), { isTerminal: true, input: "n\n" }),
    ]);
    expect(created).toMatchObject({ code: 0, stderr: expect.stringMatching(/^Created subscription "load"/) });
    expect(dryRun).toMatchObject([{ dryRun: true, discarded: { count: 4 } }]);
    expect(declined).toMatchObject({ code: 1, stderr: expect.stringContaining("backlog of 4 entries") });
    const { stdout } = await runCli(context, [...consume("billing"), "--yes"]);
    expect(jsonLines(stdout).at(-1)).toMatchObject({ period: "total", discarded: { count: 4 } });
  });

  behaviour("consumes although the admin API never answers", async (context) => {
    const { connect, topic } = context;
    await keepMessages(connect(), topic);
    await using firewall = createServer(() => {}).listen(0, "127.0.0.1");
    await once(firewall, "listening");
    const env = { PULSAR_ADMIN_URL: `http://127.0.0.1:${(firewall.address() as AddressInfo).port}` };
    const consume = ["perf", "consume", topic, "-s", "s", "--duration", "1ms"];
    expect(
      await Promise.all([consume, [...consume, "--yes"]].map((args) => runCli(context, args, { env }))),
    ).toMatchObject([
      { code: 2, stderr: expect.stringMatching(/discards any backlog.*--yes/) },
      { code: 0, stderr: expect.stringContaining("cannot check: the admin API timed out") },
    ]);
  });
});

onEachBroker("pulsewire doctor", (behaviour) => {
  behaviour("passes every check, and creates no topic", async (context) => {
    const { admin, connect, topic } = context;
    await keepMessages(connect(), topic);
    const checks = await cliJson(context, "doctor", topic);
    expect(Object.fromEntries(checks.map(({ check, status }) => [check, status]))).toEqual({
      DNS: "ok",
      port: "ok",
      TLS: "skip",
      authentication: "ok",
      "advertised address": "ok",
      permission: "ok",
      "admin API": "ok",
      policies: "ok",
    });
    const missing = context.newTopic();
    expect(await cliJson(context, "doctor", missing)).toContainEqual(
      expect.objectContaining({ check: "permission", status: "warn" }),
    );
    expect(await admin.topics.getList(context.namespace)).not.toContain(missing);
  });

  behaviour("reports a missing partition, and leaves it missing", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.delete(`${topic}-partition-0`);
    // Its refusal of other producers is not a missing grant.
    await connect().createProducer({ topic: `${topic}-partition-1`, accessMode: "Exclusive" });
    expect((await cliJson(context, "doctor", topic)).find(({ check }) => check === "permission")).toMatchObject({
      status: "warn",
      detail: expect.stringMatching(/^may produce and consume on .*; missing partitions: \S+-0$/),
    });
    expect(await admin.topics.getList(context.namespace)).not.toContain(`${topic}-partition-0`);
    await eventually(async () => expect(await admin.topics.getSubscriptions(`${topic}-partition-1`)).toEqual([]));
  });

  behaviour("claims no permission on a topic whose partitions are all missing", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 1);
    await admin.topics.delete(`${topic}-partition-0`);
    expect(await cliJson(context, "doctor", topic)).toContainEqual(
      expect.objectContaining({ status: "warn", detail: `may look up ${topic}, but its partitions do not exist` }),
    );
  });

  behaviour("names the right scheme for the port", async (context) => {
    const url = context.broker.adminUrl.replace("http", "pulsar");
    const { code, stdout } = await runCli(context, ["doctor", "--service-url", url]);
    expect([code, jsonLines(stdout).at(-1)]).toMatchObject([
      3,
      { status: "fail", advice: expect.stringContaining("use http://") },
    ]);
  });

  behaviour("finds an advertised address that cannot be reached", async (context) => {
    const [entrance, advertised] = [await context.startProxy(), await context.startProxy()];
    advertised.refuse(true);
    entrance.onFrame(({ command, connection }) => {
      if (command.type !== "LOOKUP") return pass;
      const answer = {
        requestId: command.body.requestId,
        response: LookupType.Connect,
        brokerServiceUrl: advertised.serviceUrl,
      };
      connection.inject("toClient", encodeCommand("LOOKUP_RESPONSE", answer));
      return { kind: "drop" };
    });
    const { code, stdout } = await runCli(context, ["doctor", "--service-url", entrance.serviceUrl]);
    expect([code, jsonLines(stdout).find(({ status }) => status === "fail")]).toMatchObject([
      3,
      { check: "advertised address", detail: expect.stringContaining(new URL(advertised.serviceUrl).host) },
    ]);
  });
});

onEachBroker("pulsewire gateway", (behaviour) => {
  behaviour("serves until Ctrl-C", async (context) => {
    const { child, result } = startCli(context, ["gateway", "--service-url", context.broker.serviceUrl, "--port", "0"]);
    const [, address] = /ws:\/\/(\S+)/.exec(String(await once(child.stdout, "data"))) ?? [];
    const socket = new WebSocket(`ws://${address}/producer/${context.topic.replace("://", "/")}`);
    await once(socket, "open");
    socket.send('{"payload":"aGk="}');
    expect(String(await once(socket, "message"))).toContain('"result":"ok"');
    socket.close();
    child.kill("SIGINT");
    expect((await result).code).toBe(0);
  });
});
