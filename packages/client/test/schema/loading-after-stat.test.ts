// @module-tag quick
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import protobuf from "protobufjs";
import descriptors from "protobufjs/ext/descriptor.js";
import { expect, it } from "vitest";

const PROGRAM = `
  import { fstatSync } from "node:fs";
  import { Schema } from "@pulsewire/client";
  const fileDescriptorSet = Buffer.from(process.argv[1], "base64");
  const { info } = Schema.protobufNative(Schema.bytes, { fileDescriptorSet, messageType: "Span" });
  fstatSync(1);
  const decoder = await Schema.autoConsume.forWriter(info);
  console.log(String(decoder.decode(Buffer.from("090100000000002000", "hex")).get("start")));
`;

// Only Node 20 and 22 have the fault, and only where node_modules has symbolic links.
it("decodes 64-bit Protobuf fields after the application has called stat on a pipe", () => {
  const { root } = protobuf.parse('syntax = "proto3"; message Span { fixed64 start = 1; }');
  const set = Buffer.from(descriptors.FileDescriptorSet.encode(root.toDescriptor("proto3")).finish());
  const cwd = fileURLToPath(new URL("../..", import.meta.url));
  const args = ["--input-type=module", "--eval", PROGRAM, set.toString("base64")];
  expect(spawnSync(process.execPath, args, { cwd, encoding: "utf8" })).toMatchObject({ stdout: "9007199254740993\n" });
});
