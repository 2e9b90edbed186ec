import { expect, it } from "vitest";
import { MessageId } from "../src/message-id.ts";

// Captured from the C++ client, which the official package wraps.
it.each([
  ["(-1,-1,-1,-1)", "08ffffffffffffffffff0110ffffffffffffffffff01"],
  ["(9223372036854775807,9223372036854775807,-1,-1)", "08ffffffffffffffff7f10ffffffffffffffff7f"],
  ["(5,7,2,1)", "0805100718022001"],
  ["(5,7,-1,-1)", "08051007"],
  ["(8,0,-1,-1);(8,2,-1,-1)", "080810023a0408081000"],
])("reads and writes %s as the official client does", (text, hex) => {
  const id = MessageId.deserialize(Buffer.from(hex, "hex"));
  expect(id.toString()).toBe(text);
  expect(id.serialize().toString("hex")).toBe(hex);
});

it("formats the earliest and latest ids", () => {
  expect(MessageId.earliest().toString()).toBe("(-1,-1,-1,-1)");
  expect(MessageId.latest().toString()).toBe("(9223372036854775807,9223372036854775807,-1,-1)");
});

it("rejects non-buffers and corrupt bytes", () => {
  expect(() => MessageId.deserialize("0805" as unknown as Buffer)).toThrow("Expected buffer as first argument");
  expect(() => MessageId.deserialize(Buffer.from("08", "hex"))).toThrow("message id");
});
