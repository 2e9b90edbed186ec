import type { SchemaInfo } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { protobufRootMessage } from "../../src/schema/protobuf-native.ts";
import { checkCompatible } from "../../src/schema/schema-compatibility.ts";

function field(number: number, value: string | Buffer): Buffer {
  const bytes = Buffer.from(value);
  return Buffer.concat([Buffer.from([(number << 3) | 2, bytes.length]), bytes]);
}

const message = (name: string, ...nested: Buffer[]): Buffer =>
  Buffer.concat([field(1, name), ...nested.map((bytes) => field(3, bytes))]);

interface File {
  readonly name: string;
  readonly packageName?: string;
  readonly dependencies?: readonly string[];
  readonly messages?: readonly Buffer[];
}

const file = ({ name, packageName, dependencies = [], messages = [] }: File): Buffer =>
  Buffer.concat([
    field(1, name),
    ...(packageName === undefined ? [] : [field(2, packageName)]),
    ...dependencies.map((dependency) => field(3, dependency)),
    ...messages.map((bytes) => field(4, bytes)),
    field(12, "proto3"),
  ]);

function definition(rootMessageTypeName: string, rootFileDescriptorName: string, ...files: File[]): Buffer {
  const set = Buffer.concat(files.map((it) => field(1, file(it))));
  return Buffer.from(
    JSON.stringify({ fileDescriptorSet: set.toString("base64"), rootMessageTypeName, rootFileDescriptorName }),
  );
}

const ORDERS: File = {
  name: "orders.proto",
  packageName: "shop.v1",
  messages: [message("Order", message("Line")), message("Bill")],
};
const info = (schemaData: Buffer): SchemaInfo => ({ name: "", type: "PROTOBUF_NATIVE", schemaData, properties: {} });

it("finds top-level, nested and package-less root messages", () => {
  expect(protobufRootMessage(definition("shop.v1.Order", "orders.proto", ORDERS))).toBe("shop.v1.Order");
  expect(protobufRootMessage(definition("shop.v1.Order.Line", "orders.proto", ORDERS))).toBe("shop.v1.Order.Line");
  const bare: File = { name: "bare.proto", messages: [message("Plain")] };
  expect(protobufRootMessage(definition("Plain", "bare.proto", bare))).toBe("Plain");
});

it("requires all dependencies and tolerates import cycles", () => {
  const user: File = { name: "user.proto", packageName: "shop.v1", dependencies: ["orders.proto"] };
  const root: File = { ...user, messages: [message("User")] };
  expect(protobufRootMessage(definition("shop.v1.User", "user.proto", root, ORDERS))).toBe("shop.v1.User");
  expect(() => protobufRootMessage(definition("shop.v1.User", "user.proto", root))).toThrow(/orders\.proto/);
  const circle: File = { ...root, dependencies: ["user.proto"] };
  expect(protobufRootMessage(definition("shop.v1.User", "user.proto", circle))).toBe("shop.v1.User");
});

it.each([
  ["invalid JSON", Buffer.from("x")],
  ["a non-object", Buffer.from("null")],
  ["an unknown message", definition("shop.v1.Nope", "orders.proto", ORDERS)],
  ["an unknown file", definition("shop.v1.Order", "nope.proto", ORDERS)],
  [
    "a corrupt descriptor set",
    Buffer.from(JSON.stringify({ fileDescriptorSet: "Cv8=", rootMessageTypeName: "A", rootFileDescriptorName: "a" })),
  ],
])("rejects %s", (_, bytes) => {
  expect(() => protobufRootMessage(bytes)).toThrow();
});

it("allows any change except a different root message", () => {
  const order = info(definition("shop.v1.Order", "orders.proto", ORDERS));
  const changed = info(
    definition("shop.v1.Order", "other.proto", { ...ORDERS, name: "other.proto", messages: [message("Order")] }),
  );
  const bill = info(definition("shop.v1.Bill", "orders.proto", ORDERS));
  for (const strategy of ["BACKWARD", "FORWARD", "FULL", "FULL_TRANSITIVE"] as const) {
    checkCompatible([order], changed, strategy);
  }
  expect(() => checkCompatible([order], bill, "FULL")).toThrow(
    "Protobuf root message change is not allowed under the 'FULL' strategy. Original message name: 'shop.v1.Order', new message name: 'shop.v1.Bill'.",
  );
  checkCompatible([order], bill, "ALWAYS_COMPATIBLE");
  expect(() => checkCompatible([order], changed, "ALWAYS_INCOMPATIBLE")).toThrow(
    "Unknown SchemaCompatibilityStrategy.",
  );
});
