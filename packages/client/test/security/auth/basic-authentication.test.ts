import { expect, it } from "vitest";
import {
  BasicAuthentication,
  type BasicAuthenticationOptions,
} from "../../../src/security/auth/basic-authentication.ts";

const text = async (options: BasicAuthenticationOptions): Promise<string> =>
  Buffer.from(await new BasicAuthentication(options).getAuthData()).toString();

it("encodes the user and password as auth data and as a header", async () => {
  const options = Object.freeze({ userId: "otto", password: "päss:word" });
  expect(await text(options)).toBe("otto:päss:word");
  const { Authorization } = await new BasicAuthentication(options).getHttpHeaders();
  expect(Authorization).toBe(`Basic ${Buffer.from("otto:päss:word").toString("base64")}`);
});

it("gets the current password from a function", async () => {
  let password = "old";
  const authentication = new BasicAuthentication({ userId: "otto", password: async () => password });
  password = "new";
  expect(Buffer.from(await authentication.getAuthData()).toString()).toBe("otto:new");
  await expect(text({ userId: "otto", password: () => 5 as unknown as string })).rejects.toThrow(TypeError);
});

it("lists invalid options without leaking the password", () => {
  const given = { userId: "a:b", passwort: "hunter2" } as unknown as BasicAuthenticationOptions;
  expect(() => new BasicAuthentication(given)).toThrow(
    /userId must be a non-empty string without a colon, got a string of 3 characters; password must be a string or a function, got undefined; unknown option "passwort"/,
  );
  expect(() => new BasicAuthentication(given)).not.toThrow(/hunter2/);
});
