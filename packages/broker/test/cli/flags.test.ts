import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createLineLogger, silentLogger, UsageError } from "@pulsewire/protocol/internal";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { brokerOptionsFromFlags } from "../../src/cli/broker-options-from-flags.ts";
import { readFlags } from "../../src/cli/flags.ts";
import type { BrokerOptions } from "../../src/options/broker-options.ts";
import { resolveOptions } from "../../src/options/resolve-options.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-flags-"));
afterAll(() => rmSync(folder, { recursive: true }));

function optionsOf(...args: string[]): BrokerOptions {
  return brokerOptionsFromFlags(readFlags(args), silentLogger);
}

function write(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

it("listens on Pulsar's standard ports on localhost by default", () => {
  const resolved = resolveOptions(optionsOf());
  expect(resolved).toMatchObject({ host: "127.0.0.1", port: 6650, webServicePort: 8080, fsync: true, tls: undefined });
});

it("reads ports, host and folder", () => {
  const args = ["--port", "0", "--web-service-port=1", "--host", "0.0.0.0", "--data-dir", "d", "--no-fsync"];
  expect(optionsOf(...args)).toMatchObject({ port: 0, webServicePort: 1, host: "0.0.0.0", dataDir: "d", fsync: false });
});

it.each([
  ["1048576", 1_048_576],
  ["256M", 268_435_456],
  ["2g", 2_147_483_648],
  ["10KiB", 10_240],
])("reads %s as a size", (text, bytes) => {
  expect(optionsOf("--max-memory", text).maxMemoryBytes).toBe(bytes);
});

it("reads certificates and keys from files", () => {
  const cert = write("cert.pem", "-----BEGIN CERTIFICATE-----\n");
  const key = write("key.pem", "-----BEGIN PRIVATE KEY-----\n");
  const { tls } = optionsOf("--tls-cert", cert, "--tls-key", key, "--tls-require-client-certificate");
  expect(tls).toMatchObject({ port: 6651, webServicePort: 8443, requireClientCertificate: true });
  expect(String(tls?.cert)).toContain("CERTIFICATE");
  expect(String(tls?.key)).toContain("PRIVATE KEY");
});

it("reads the token secret from a file or data URL, and enables authorization for --superuser", () => {
  const file = write("secret.key", Buffer.from([1, 2, 3]));
  expect(optionsOf("--token-secret", file).authentication?.token?.secretKey).toEqual(Buffer.from([1, 2, 3]));
  const options = optionsOf("--token-secret", "data:;base64,AQID", "--superuser", "a", "--superuser", "b");
  expect(options.authentication?.token?.secretKey).toBe("AQID");
  expect(options.authorization).toEqual({ superUserRoles: ["a", "b"] });
});

it("reads a public key as bytes, which may be DER", () => {
  const der = Buffer.from([0x30, 0x82]);
  const options = optionsOf("--token-public-key", `file://${write("public.der", der)}`);
  expect(options.authentication?.token?.publicKey).toEqual(der);
});

it("parses --set values by type", () => {
  const set = ["deduplicationEnabled=true", "maxConnections=5", "clusterName=c=d", 'defaultPolicies={"x":1}'];
  const { config } = optionsOf("--partitions", "4", ...set.flatMap((text) => ["--set", text]));
  expect(config).toEqual({
    allowAutoTopicCreationType: "partitioned",
    defaultNumPartitions: 4,
    deduplicationEnabled: true,
    maxConnections: 5,
    clusterName: "c=d",
    defaultPolicies: { x: 1 },
  });
});

it.each([
  [["--prot", "1"], "did you mean --port?"],
  [["--port", "many"], "--port must be an integer from 0 to 65535"],
  [["--port"], "argument missing"],
  [["start"], "start"],
  [["--max-memory", "lots"], "--max-memory must be a size such as"],
  [["--tls-cert", "x"], "TLS needs both --tls-cert and --tls-key"],
  [["--tls-port", "1"], "TLS needs both"],
  [["--token-secret", "/nowhere/at/all"], 'cannot be read from "/nowhere/at/all": no such file'],
  [["--partitions", "0"], "--partitions must be an integer from 1"],
  [["--set", "x"], "--set must be NAME=VALUE"],
])("rejects %j with a usage error", (args, message) => {
  const attempt = (): unknown => optionsOf(...args);
  expect(attempt).toThrow(UsageError);
  expect(attempt).toThrow(message);
});

it("suggests the nearest name for an unknown setting", () => {
  expect(() => resolveOptions(optionsOf("--set", "deduplicationEnable=true"))).toThrow(
    'did you mean "config.deduplicationEnabled"?',
  );
});

it("logs at the configured level and above", () => {
  const lines: string[] = [];
  const logger = createLineLogger("warn", (line) => lines.push(line));
  logger.info("no");
  logger.warn("careful", { topic: "a b", count: 2n, missing: undefined });
  expect(lines).toHaveLength(1);
  expect(lines[0]).toMatch(/^\d{4}-.*Z WARN {2}careful {2}topic="a b" {2}count=2\n$/);
  expect(() => createLineLogger("loud", () => {})).toThrow("--log-level must be one of debug");
});

it("reads proxy roles", () => {
  expect(optionsOf("--proxy-role", "a", "--proxy-role", "b").authorization).toEqual({ proxyRoles: ["a", "b"] });
});

it("reads keys from data URLs, encoded file URLs and the environment", () => {
  const block = (label: string): string => `-----BEGIN ${label}-----\n`;
  vi.stubEnv("BROKER_TEST_CA", block("CA"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const key = pathToFileURL(write("my key.pem", block("KEY"))).href;
  const cert = `data:application/x-pem-file;base64,${btoa(block("CERT"))}`;
  const { tls } = optionsOf("--tls-cert", cert, "--tls-key", key, "--tls-ca", "env:BROKER_TEST_CA");
  expect([tls?.cert, tls?.key, tls?.ca].map(String)).toEqual(["CERT", "KEY", "CA"].map(block));
});

it.each(["hunter2", `a/${"b".repeat(41)}=`, "env:hunter2"])("does not print %s, which may be the secret", (secret) => {
  expect(() => optionsOf("--token-secret", secret)).toThrow(/^--token-secret (?!.*(hunter2|bbb))/);
});

it("reads --set values that come from a Windows file, and locates JSON errors", () => {
  const { config } = optionsOf("--set", "defaultPolicies=\uFEFF{}\r", "--set", "deduplicationEnabled = True\r");
  expect(config).toEqual({ defaultPolicies: {}, deduplicationEnabled: true });
  expect(() => optionsOf("--set", 'defaultPolicies={\r\n"a":}')).toThrow(
    "--set defaultPolicies: invalid JSON at line 2, column 5",
  );
});
