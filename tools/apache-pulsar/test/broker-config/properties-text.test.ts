import { expect, it } from "vitest";
import { toPropertiesText } from "../../src/broker-config/properties-text.ts";

it("writes one setting per line", () => {
  expect(toPropertiesText({ port: 6650, on: true, list: "a,b=c" })).toBe("port=6650\non=true\nlist=a,b=c\n");
});

it("escapes special characters", () => {
  expect(toPropertiesText({ "a b:c": " C:\\x\n\u00e9" })).toBe("a\\ b\\:c=\\ C:\\\\x\\n\\u00e9\n");
});
