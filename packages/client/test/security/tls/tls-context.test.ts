import { createPrivateKey } from "node:crypto";
import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, type TlsOptions as ServerOptions } from "node:tls";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";
import { type Logger, silentLogger } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { TlsContext, warnIfInsecure } from "../../../src/security/tls/tls-context.ts";
import type { TlsOptions } from "../../../src/security/tls/tls-options.ts";
import { CA, pem, pemFile, TlsPeer } from "./tls-peer.ts";

const never = new AbortController().signal;
let folder: string;
let peers: TlsPeer[];
let warnings: string[];
let logger: Logger;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "pulsewire-tls-"));
  peers = [];
  warnings = [];
  logger = { ...silentLogger, warn: (message, fields) => void warnings.push(`${message} ${inspect(fields)}`) };
});

afterEach(async () => {
  for (const peer of peers) await peer.close();
  await rm(folder, { recursive: true, force: true });
});

async function listen(options: ServerOptions = {}): Promise<number> {
  const peer = await TlsPeer.listen("localhost", { requestCert: true, rejectUnauthorized: false, ca: CA, ...options });
  peers.push(peer);
  return peer.port;
}

/** Connects and returns the greeting. */
async function greet(port: number, tls: TlsContext): Promise<string> {
  const socket = connect({ host: "localhost", port, ...(await tls.connectionOptions("localhost", never)) });
  try {
    return await new Promise<string>((resolve, reject) => {
      socket.on("error", reject);
      socket.on("data", (data) => resolve(data.toString()));
    });
  } finally {
    socket.destroy();
  }
}

describe("certificates", () => {
  it.each<[string, TlsOptions["ca"]]>([
    ["text", CA],
    ["bytes", Buffer.from(CA)],
    ["the path of a file", fileURLToPath(pemFile("ca.pem"))],
    ["a file: URL", pemFile("ca.pem")],
    ["a file: URL in a string", pemFile("ca.pem").href],
    ["text with a byte order mark, a comment and CRLF", `\uFEFFOur CA\n${CA}`.replaceAll("\n", "\r\n")],
    ["a data: URL", `data:application/x-pem-file;base64,${btoa(CA)}`],
    ["a function", () => CA],
    ["an async function that returns a path", async () => fileURLToPath(pemFile("ca.pem"))],
    ["an array", [pem("client.pem"), () => Buffer.from(CA)]],
  ])("can be passed as %s", async (_form, ca) => {
    expect(await greet(await listen(), new TlsContext(Object.freeze({ ca })))).toBe("hello stranger");
  });

  it("can use a key with a passphrase", async () => {
    const key = createPrivateKey(pem("client.key")).export({
      type: "pkcs8",
      format: "pem",
      cipher: "aes-256-cbc",
      passphrase: "open sesame",
    });
    const cert = pem("client.pem");
    const port = await listen();
    expect(await greet(port, new TlsContext({ ca: CA, cert, key, passphrase: "open sesame" }))).toBe("hello client");
    await expect(greet(port, new TlsContext({ ca: CA, cert, key, passphrase: "wrong" }))).rejects.toMatchObject({
      code: "AUTHENTICATION",
      message: expect.stringContaining("passphrase is missing or wrong"),
    });
  });

  it("skip a damaged CA in a bundle, with a warning", async () => {
    const ca = `${CA.slice(0, 200)}\n${CA}`;
    const tls = new TlsContext({ ca, cert: pem("client.pem"), key: pem("client.key") }, { logger });
    expect(await greet(await listen(), tls)).toBe("hello client");
    expect(warnings).toEqual([expect.stringContaining("PULSEWIRE_INVALID_CA")]);
  });

  it("are reloaded for the next connection", async () => {
    const [cert, key] = [join(folder, "tls.pem"), join(folder, "tls.key")];
    const install = async (name: string): Promise<void> => {
      await copyFile(pemFile(`${name}.pem`), cert);
      await copyFile(pemFile(`${name}.key`), key);
    };
    const port = await listen();
    const tls = new TlsContext({ ca: CA, cert, key });
    await install("client");
    expect(await greet(port, tls)).toBe("hello client");
    await install("renewed");
    expect(await greet(port, tls)).toBe("hello renewed");
  });

  it("fall back to the previous pair on a key mismatch, with a warning", async () => {
    let name = "client";
    const port = await listen();
    const tls = new TlsContext({ ca: CA, cert: () => pem(`${name}.pem`), key: () => pem("client.key") }, { logger });
    expect(await greet(port, tls)).toBe("hello client");
    name = "renewed";
    expect(await greet(port, tls)).toBe("hello client");
    expect(warnings).toEqual([expect.stringMatching(/^failed to reload TLS certificates/)]);
  });

  it("from the Authentication override the TLS options", async () => {
    const identity = { cert: pem("client.pem"), key: pem("client.key") };
    const options = { ca: CA, cert: pem("renewed.pem"), key: pem("renewed.key") };
    const tls = new TlsContext(options, { getIdentity: async () => identity });
    expect(await greet(await listen(), tls)).toBe("hello client");
  });

  const key = pem("client.key");
  const keyWithoutFirstLine = key.split("\n").slice(1, 4).join("");
  it.each<[string, TlsOptions, RegExp]>([
    ["a missing file", { ca: "/no/such/ca.pem" }, /ca: \/no\/such\/ca\.pem cannot be read: ENOENT/],
    ["non-PEM bytes", { ca: Buffer.from("hunter2") }, /ca: the value is not in PEM format/],
    ["a key without its first line", { cert: CA, key: keyWithoutFirstLine }, /key: the file cannot be read/],
    ["a function that rejects", { ca: () => Promise.reject(new Error("the vault is shut")) }, /ca: the vault is shut/],
    [
      "a function that returns the wrong type",
      { ca: (() => 5) as unknown as () => string },
      /ca: the function must return/,
    ],
    ["a mismatched key", { cert: pem("renewed.pem"), key }, /key does not match the first certificate in cert/],
    ["escaped line breaks", { ca: CA.replaceAll("\n", "\\n") }, /tls\.ca: the value is damaged PEM; restore its line/],
    ["base64", { cert: CA, key: btoa(key) }, /key: the value is not in PEM format; decode its base64/],
    ["a truncated CA", { ca: CA.slice(0, 200) }, /tls\.ca contains a truncated or damaged certificate/],
    ["a key as the CA", { ca: key }, /tls\.ca has no CERTIFICATE block/],
    ["an empty source", { ca: "data:," }, /tls\.ca: the data: URL is empty/],
    ["swapped options", { cert: key, key: CA }, /cert has no CERTIFICATE block/],
    ["a truncated chain", { cert: pem("client.pem") + CA.slice(0, 200), key }, /cert contains a truncated/],
    ["a truncated key", { cert: CA, key: key.slice(0, 120) }, /key has no valid PRIVATE KEY block/],
    ["a data: URL that is not PEM", { ca: "data:,hunter2" }, /tls\.ca: the data: URL is not in PEM format/],
    ["an escaped key without a start", { cert: CA, key: JSON.stringify(key.slice(28)) }, /key: the file cannot be/],
  ])("fail without leaking their content for %s", async (_what, options, message) => {
    const error = await new TlsContext(options)
      .connectionOptions("localhost", never)
      .catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: "AUTHENTICATION", message: expect.stringMatching(message) });
    expect(inspect(error, { depth: Number.POSITIVE_INFINITY })).not.toMatch(/hunter2|BEGIN|MIGH|[A-Za-z0-9+/]{60}/);
  });

  it("stop loading when the connection attempt is aborted", async () => {
    const abort = new AbortController();
    const waiting = new TlsContext({ ca: () => new Promise(() => {}) }).connectionOptions("localhost", abort.signal);
    abort.abort(new Error("time is up"));
    await expect(waiting).rejects.toThrow("time is up");
  });
});

describe("TLS negotiation", () => {
  it("requires TLS 1.2 by default", async () => {
    const port = await listen({ minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" });
    await expect(greet(port, new TlsContext({ ca: CA }))).rejects.toThrow();
  });

  it("respects minVersion and maxVersion", async () => {
    const old = await listen({ maxVersion: "TLSv1.2" });
    await expect(greet(old, new TlsContext({ ca: CA, minVersion: "TLSv1.3" }))).rejects.toThrow();
    const modern = await listen({ minVersion: "TLSv1.3" });
    await expect(greet(modern, new TlsContext({ ca: CA, maxVersion: "TLSv1.2" }))).rejects.toThrow();
  });

  it("respects the cipher list", async () => {
    const port = await listen({ maxVersion: "TLSv1.2", ciphers: "ECDHE-ECDSA-AES256-GCM-SHA384" });
    const with128 = new TlsContext({ ca: CA, ciphers: "ECDHE-ECDSA-AES128-GCM-SHA256" });
    await expect(greet(port, with128)).rejects.toThrow();
    const with256 = new TlsContext({ ca: CA, ciphers: "ECDHE-ECDSA-AES256-GCM-SHA384" });
    expect(await greet(port, with256)).toBe("hello stranger");
  });
});

it("warns about insecure options", () => {
  warnIfInsecure({ ca: CA }, logger);
  expect(warnings).toEqual([]);
  warnIfInsecure({ allowInsecureConnection: true }, logger);
  warnIfInsecure({ hostnameVerification: false }, logger);
  expect(warnings).toEqual([
    expect.stringContaining("INSECURE: tls.allowInsecureConnection"),
    expect.stringContaining("tls.hostnameVerification is off"),
  ]);
});
