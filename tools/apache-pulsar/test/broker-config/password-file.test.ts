import { expect, it } from "vitest";
import { hashPassword, passwordFile } from "../../src/broker-config/password-file.ts";

// Generated with `openssl passwd -apr1`.
it.each([
  ["secret", "saltsalt", "LrttParrLPdxvgutaSXWJ0"],
  ["a much longer password than one digest holds", "./0Az9zZ", "1dlL39fiTTW0ps20CcPL30"],
  ["größer", "12345678", "WLWPHwcAqa6AnfxwpMhE/1"],
] as const)("hashes %s with the salt %s", (password, salt, hash) => {
  expect(hashPassword(password, salt)).toBe(`$apr1$${salt}$${hash}`);
});

it("writes a line for each user", () => {
  expect(passwordFile({ anna: "one", otto: "two" })).toMatch(
    /^anna:\$apr1\$[\w./]{8}\$[\w./]{22}\notto:\$apr1\$.+\n$/u,
  );
});
