import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { rootCertificates } from "node:tls";
import { internalsOf } from "@pulsewire/client/internal";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { type FlagValues, pemFlag, readFlags } from "../../src/cli/flags.ts";
import { settingsFromFlags } from "../../src/cli/settings.ts";
import type { ClientFactory } from "../../src/index.ts";

const [cert = ""] = rootCertificates;
const key = generateKeyPairSync("ec", { namedCurve: "prime256v1" })
  .privateKey.export({ type: "pkcs8", format: "pem" })
  .toString();

it("takes PEM in place of a path, and refuses damaged PEM without printing it", () => {
  expect(pemFlag({ "tls-key": key }, "tls-key")).toBe(key);
  for (const form of [key.replaceAll("\n", "\\n"), btoa(key)])
    expect(() => pemFlag({ "tls-key": form }, "tls-key")).toThrow(/^--tls-key is (damaged|not in) PEM[a-z ;,64]+$/);
});

it("takes the maximum session age from a flag", () => {
  const flags = readFlags(["--service-url", "pulsar://a", "--max-session-age", "60000"]);
  expect(settingsFromFlags(flags, silentLogger).gateway.maxSessionAgeMs).toBe(60_000);
});

it("takes the allowed topics from repeated flags, which only --token requires", () => {
  const listOf = (...args: string[]) =>
    settingsFromFlags(readFlags(["--service-url", "pulsar://a", ...args]), silentLogger).gateway.allowTopics;
  expect(listOf("--allow-topic", "news", "--allow-topic", "orders")).toEqual(["news", "orders"]);
  expect(listOf()).toBeUndefined();
  expect(listOf("--token=a", "--allow-topic=*")).toBe("any");
  const wider = ["--allow-publish=chat", "--allow-subscription=a/b=c/jobs=s", "--allow-subscription=open=*"];
  expect(listOf("--token=a", "--allow-topic=news", ...wider)).toEqual([
    "news",
    { topic: "chat", publish: true },
    { topic: "a/b=c/jobs", subscriptions: ["s"] },
    { topic: "open", subscriptions: "any" },
  ]);
  expect(() => listOf("--token=a")).toThrow("add --allow-topic NAME");
  expect(() => listOf("--allow-publish=chat")).toThrow("need --token");
  expect(() => listOf("--token=a", "--allow-subscription=jobs")).toThrow("must be TOPIC=NAME");
  expect(() => listOf("--allow-topic=*", "--allow-topic=news")).toThrow("omit the other");
});

it("gives --geo-replication to the client of a session", async () => {
  const flags = readFlags(["--service-url", "pulsar://a", "--geo-replication", "standby"]);
  const create = settingsFromFlags(flags, silentLogger).gateway.client as ClientFactory;
  const client = await create({} as never, {} as never);
  onTestFinished(() => client.close());
  expect(internalsOf(client)?.geoReplication).toBe("standby");
});

it.each<[string, FlagValues]>([
  ["--geo-replication must be standby or independent", { "geo-replication": "yes" }],
  ["--tls-cert must hold a PEM certificate", { "tls-cert": key, "tls-key": cert }],
  [
    "--tls-key must hold the PEM private key of --tls-cert, without a passphrase",
    { "tls-cert": cert, "tls-key": cert },
  ],
  ["--tls-key cannot be read: ENOENT", { "tls-cert": cert, "tls-key": "secret" }],
  ["expected the path of a private key file, got the key itself", { "crypto-private-key": [`k=${key}`] }],
])("reports, without the value: %s", (message, flags) => {
  expect(() => settingsFromFlags({ "service-url": "pulsar://a", ...flags }, silentLogger)).toThrow(
    expect.objectContaining({ message }),
  );
});

it.each(["token:a.b.c", "env:GATEWAY_TOKEN", `data:;base64,${btoa("a.b.c")}`])(
  "connects with --token %s",
  async (token) => {
    vi.stubEnv("GATEWAY_TOKEN", "a.b.c");
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `pulsar://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const create = settingsFromFlags({ "service-url": url, token, "allow-topic": ["news"] }, silentLogger).gateway
      .client as ClientFactory;
    const client = await create({ authorization: undefined }, { onRefused: () => {} });
    onTestFinished(async () => {
      vi.unstubAllEnvs();
      server.close();
      await client.close({ drain: false });
    });
    client.createProducer({ topic: "t" }).catch(() => {});
    const [socket] = (await once(server, "connection")) as [Socket];
    // The token follows its length.
    expect(String(await once(socket, "data"))).toContain("\x05a.b.c");
  },
);

it.each([
  ["", "utf8"],
  ["\n", "utf8"],
  ["\n\n", "utf8"],
  ["\uFEFF", "utf16le"],
] as const)("never prints a key in base64 that starts with %j, in %s", (start, encoding) => {
  const encoded = Buffer.from(start + key, encoding).toString("base64");
  for (const flags of [{ "crypto-private-key": [`k=${encoded}`] }, { "tls-cert": encoded, "tls-key": encoded }]) {
    const load = () => settingsFromFlags({ "service-url": "pulsar://a", ...flags }, silentLogger);
    expect(load).toThrow(/^.{1,150}$/);
  }
});
