import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { noAuthentication } from "../../../src/security/auth/authentication.ts";
import { TokenAuthentication, type TokenSource } from "../../../src/security/auth/token-authentication.ts";

const request = { host: "broker", challenge: undefined, connection: {}, signal: new AbortController().signal };
const text = async (source: TokenSource): Promise<string> =>
  Buffer.from(await new TokenAuthentication(source).getAuthData(request)).toString();

it("accepts a string or a function", async () => {
  expect(await text("abc")).toBe("abc");
  expect(await text(() => "now")).toBe("now");
  expect(await text(async ({ host }) => `for-${host}`)).toBe("for-broker");
});

it("rereads the file for each request", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-token-"));
  try {
    const file = join(folder, "token");
    const authentication = new TokenAuthentication(Object.freeze({ file }));
    await writeFile(file, "first\n");
    expect(await authentication.getHttpHeaders(request)).toEqual({ Authorization: "Bearer first" });
    await writeFile(file, "second\n");
    expect(await authentication.getHttpHeaders(request)).toEqual({ Authorization: "Bearer second" });
  } finally {
    await rm(folder, { recursive: true });
  }
});

it("reports a missing file", async () => {
  await expect(text({ file: "/no/such/token" })).rejects.toThrow("/no/such/token cannot be read: ENOENT");
});

it.each(["", " ", "two words", undefined, 5])("rejects %j as a token", async (token) => {
  await expect(text(() => token as string)).rejects.toThrow(TypeError);
});

it.each([undefined, null, 5, {}, { file: undefined }])("rejects %j as a token source in the constructor", (source) => {
  expect(() => new TokenAuthentication(source as TokenSource)).toThrow(
    /^invalid TokenAuthentication: token must be a string, a function or \{ file \}, got /,
  );
});

it("sends empty auth data without authentication", async () => {
  expect(noAuthentication.methodName).toBe("none");
  expect(await noAuthentication.getAuthData(request)).toEqual(new Uint8Array());
});
