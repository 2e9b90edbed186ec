// Every reader of a user's text, with each encoding in which a user may save it.
import { createPrivateKey, X509Certificate } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FileCryptoKeyReader, Schema, TokenAuthentication } from "@pulsewire/client";
import { keyReaderFromFiles } from "@pulsewire/gateway";
import { readEncryptionPrivateKey, type SchemaInfo } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { afterAll, describe, expect, it } from "vitest";
import { brokerOptionsFromFlags } from "../../broker/src/cli/broker-options-from-flags.ts";
import { readFlags } from "../../broker/src/cli/flags.ts";
import { readKeyFile } from "../../client/src/security/auth/oauth2/client-credentials.ts";
import { readPem } from "../../client/src/security/tls/pem-source.ts";
import { pemFlag } from "../../gateway/src/cli/flags.ts";
import { readClientConf } from "../src/client-conf.ts";
import { create } from "../src/commands/schemas.ts";
import type { Context } from "../src/context.ts";
import { sampleFile } from "../src/generate/samples.ts";
import { linesOf } from "../src/messages/lines.ts";
import { NamedContexts } from "../src/named-contexts.ts";

const home = mkdtempSync(join(tmpdir(), "pulsewire-text-"));
mkdirSync(join(home, "pulsewire"));
afterAll(() => rmSync(home, { recursive: true }));
/** The only reader that cannot be given a path expects this one. */
const file = join(home, "pulsewire", "selected-context");

const WORD = "café€";
const pem = (name: string): string =>
  readFileSync(new URL(`../../broker/test/server/certificates/${name}`, import.meta.url), "utf8");
const [cert, key] = [pem("localhost.pem"), pem("localhost.key")];
const { signal } = new AbortController();

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");
const utf32 = (text: string): Buffer =>
  Buffer.from([...utf16(text)].flatMap((byte, at) => (at % 2 ? [byte, 0, 0] : byte)));
const READ: Record<string, (text: string) => Buffer> = {
  "UTF-8": (text) => Buffer.from(text),
  "UTF-8 with a mark": (text) => Buffer.from(`\uFEFF${text}`),
  "UTF-16LE with a mark": (text) => utf16(`\uFEFF${text}`),
  "UTF-16BE with a mark": (text) => utf16(`\uFEFF${text}`).swap16(),
};
const REFUSED: typeof READ = {
  "Windows-1252": (text) => Buffer.from(text.replaceAll("€", "\x80"), "latin1"),
  "UTF-16LE without a mark": (text) => utf16(text.replace(WORD, "ascii")),
  "UTF-16BE without a mark": (text) => utf16(text.replace(WORD, "ascii")).swap16(),
  "UTF-32LE": (text) => utf32(`\uFEFF${text}`),
  "UTF-32BE": (text) => utf32(`\uFEFF${text}`).swap32(),
  "UTF-8 that ends inside a character": (text) => Buffer.from(`${text}€`).subarray(0, -1),
  "UTF-16 that ends inside a character": (text) => utf16(`\uFEFF${text}€`).subarray(0, -1),
};

async function createdSchema(): Promise<unknown> {
  let definition = "";
  const createSchema = async (_topic: string, info: SchemaInfo): Promise<void> => {
    definition = Buffer.from(info.schemaData).toString();
  };
  const context = { signal, admin: { schemas: { createSchema } }, reportChange: async () => {} };
  await create(context as unknown as Context, "t", file, { type: "avro" });
  return JSON.parse(definition).fields[0].default;
}

async function producedLines(): Promise<string> {
  const lines: Buffer[] = [];
  for await (const group of linesOf([readFileSync(file)], expect.unreachable)) lines.push(...group);
  return lines.join();
}

const brokerCertificate = () =>
  brokerOptionsFromFlags(readFlags(["--tls-cert", file, "--tls-key", file]), silentLogger).tls?.cert;
const token = async () => Buffer.from(await new TokenAuthentication({ file }).getAuthData({} as never)).toString();
const isCertificate = (text: string | Uint8Array = ""): boolean =>
  new X509Certificate(text).checkPrivateKey(createPrivateKey(key));
const isKey = (info?: { key: string | Uint8Array }): boolean =>
  readEncryptionPrivateKey(info?.key ?? "").equals(createPrivateKey(key));

/** A reader's name, its file's text, a call that reads the file, and the result. */
describe.each<[string, string, () => unknown, unknown]>([
  ["client.conf", `serviceUrl=${WORD}`, () => readClientConf(file)["serviceUrl"], WORD],
  ["the selected context", WORD, () => new NamedContexts({ XDG_CONFIG_HOME: home }).selected(), WORD],
  [
    "a schema",
    `{"type":"record","name":"R","fields":[{"name":"f","type":"string","default":"${WORD}"}]}`,
    createdSchema,
    WORD,
  ],
  [
    "samples",
    `{"a":"${WORD}"}`,
    async () => (await sampleFile({ signal } as Context, file, Schema.string.info as SchemaInfo, 1)).samples,
    [{ a: WORD }],
  ],
  ["the lines of produce", `${WORD}\ntwo`, producedLines, `${WORD},two`],
  ["a token", WORD, token, WORD],
  [
    "an OAuth 2.0 key file",
    `{"client_id":"a","client_secret":"${WORD}"}`,
    async () => (await readKeyFile(file)).clientSecret,
    WORD,
  ],
  ["a client's certificate", `${WORD}\n${cert}`, async () => isCertificate(await readPem(file)), true],
  ["a broker's certificate", `${WORD}\n${cert}`, () => isCertificate(brokerCertificate()), true],
  ["a gateway's certificate", `${WORD}\n${cert}`, () => isCertificate(pemFlag({ "tls-cert": file }, "tls-cert")), true],
  [
    "a client's encryption key",
    `${WORD}\n${key}`,
    async () => isKey(await new FileCryptoKeyReader({ defaultPrivateKey: file }).getPrivateKey("a")),
    true,
  ],
  [
    "a gateway's encryption key",
    `${WORD}\n${key}`,
    async () => isKey(await keyReaderFromFiles({ privateKeys: [file] }).getPrivateKey("a", {})),
    true,
  ],
])("%s", (_name, text, read, expected) => {
  const saved = `${text}\n`.replaceAll("\n", "\r\n");

  // Only ASCII counts in PEM, so what stands around its blocks may be anything.
  const isRead = ([encoding]: [string, unknown]): boolean =>
    encoding in READ || (text.includes("-----BEGIN") && /1252|inside/.test(encoding));
  const encodings = Object.entries({ ...READ, ...REFUSED });

  it.each(encodings.filter(isRead))("is read in %s", async (_encoding, encode) => {
    writeFileSync(file, encode(saved));
    expect(await read()).toEqual(expected);
  });

  it.each(encodings.filter((each) => !isRead(each)))(
    "is refused in %s, with its name and the remedy",
    async (_encoding, encode) => {
      writeFileSync(file, encode(saved));
      await expect(async () => await read()).rejects.toThrow(/(selected-context|the input).*; save it as UTF-8/);
    },
  );
});
