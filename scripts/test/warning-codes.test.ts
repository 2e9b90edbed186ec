import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const TABLE = "packages/protocol/src/internal/warning-codes.ts";
const PAGE = join(root, "docs/reference/warnings.md");
const INTRODUCTION = `<!-- Generated from ${TABLE} by \`pnpm sync-warnings\`. -->

# Warnings

Match on a warning's \`code\`, because its text may change.

Warnings go to your [logger](../monitoring.md#logs). Without a logger, they become process warnings named
\`PulsewireWarning\`, or go to the console in a browser. A warning that belongs to no client, such as one from
\`Schema.json()\`, is always a process warning.`;

const table = readFileSync(join(root, TABLE), "utf8").split("\n");
const lines = table.slice(table.indexOf("interface Warnings {") + 1, table.indexOf("}"));

function toMarkdown(line: string): string {
  if (line.startsWith("  // ")) return `\n## ${line.slice(5)}\n\n| Code | Meaning and remedy |\n| --- | --- |`;
  const [, code, text] = /^ {2}(PULSEWIRE_[A-Z_]+): ["'](.+)["'];$/u.exec(line) ?? [];
  if (code === undefined) throw new Error(`expected a heading or a code with its text, got: ${line}`);
  return `| \`${code}\` | ${text} |`;
}

function productSources(): string[] {
  return readdirSync(join(root, "packages"))
    .filter((name) => name !== "conformance")
    .map((name) => join(root, "packages", name, "src"))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith(".ts"))
    .map((file) => readFileSync(file, "utf8"));
}

it("keeps the reference page equal to the table of warning codes", async () => {
  const page = [INTRODUCTION, ...lines.map(toMarkdown), ""].join("\n");
  await expect(page).toMatchFileSnapshot(PAGE, "run pnpm sync-warnings");
});

it("lists no warning code that is unused", () => {
  const used = new Set(productSources().flatMap((source) => source.match(/(?<=")PULSEWIRE_\w+(?=")/gu) ?? []));
  const codes = lines.flatMap((line) => line.match(/(?<=^ {2})\w+/u) ?? []);
  expect(codes).toContain("PULSEWIRE_REFUSED");
  expect(codes.filter((code) => !used.has(code))).toEqual([]);
});
