import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import ts from "typescript-5.9";
import { beforeAll, expect, it } from "vitest";
import { moduleOf } from "../src/declarations.ts";
import { findBreaks } from "../src/find-breaks.ts";

const released = `
  export type Code = "A" | "B";
  export interface Options { url: string; tls?: { ca?: string } }
  export interface Stats { count: number }
  export interface Reader<T = string> { read(ms?: number): Promise<T>; stats(): Stats[] }
  export function open<T>(options: Options): Reader<T>;
  export interface Codecs { json(): string }
  export const codecs: Codecs;
`;
const renamedReader = "type Reader<T = string> = Source<T>; interface Source<T>";
const changes: [title: string, from: string, to: string, ...expected: string[]][] = [
  ["reports a removed export", "type Code", "type Other", "Code was removed"],
  ["reports a removed union value", ' | "B"', "", 'Code no longer includes "B"'],
  ["reports a removed nested option", "ca?", "cert?", "Options.tls.ca was removed"],
  ["reports an option that became required", "tls?", "tls", "Options.tls is now required"],
  ["reports a new required option", "url:", "id: string; url:", "Options.id is new and required"],
  ["reports a new required method", "stats()", "end(): void; stats()", "Reader.end is new and required"],
  ["reports a changed type", "url: string", "url: number", "Options.url no longer includes string"],
  ["reports a result that may be missing", "count:", "count?:", "Stats.count may now be undefined"],
  ["reports a removed parameter", "ms?: number", "", "Reader.read(ms) was removed"],
  ["reports a new required parameter", ": Options)", ": Options, id: string)", "open requires more arguments"],
  ["reports a removed default type argument", "T = string", "T", "Reader takes different type arguments"],
  [
    "reports a new type parameter with another default",
    "Stats { count: number",
    "Stats<N = string> { count: N",
    "Stats.count no longer includes number",
    "Stats.count may now be string",
  ],
  [
    "accepts a new type parameter with the old type as its default",
    "Stats { count: number",
    "Stats<N = number> { count: N",
  ],
  ["accepts a new union value", '"B"', '"B" | "C"'],
  ["accepts a new optional option", "url:", "id?: string; url:"],
  ["accepts a wider option", "url: string", "url: string | string[]"],
  ["accepts a new field in a result", "count:", "bytes: number; count:"],
  ["accepts a new member of a constant", "json()", "avro(): string; json()"],
  ["accepts a new overload", "function open", "function open(): void; export function open"],
  ["accepts a rename that leaves an alias", "interface Reader<T = string>", renamedReader],
  ["accepts a derived type", "interface Options {", 'type Options = Omit<All, "id">; interface All { id: string;'],
  ["accepts an interface that became a class", "interface Reader", "class Reader"],
];

let results: string[][];

beforeAll(() => {
  const directory = mkdtempSync(join(tmpdir(), "pulsewire-compatibility-"));
  const files = [released, ...changes.map(([, from, to]) => released.replace(from, to))].map((source, i) => {
    writeFileSync(join(directory, `${i}.d.ts`), source);
    return join(directory, `${i}.d.ts`);
  });
  const program = ts.createProgram(files, { strict: true, lib: ["lib.es5.d.ts"], types: [] });
  rmSync(directory, { recursive: true });
  const [old, ...changed] = files.map((file) => moduleOf(program, file));
  results = changed.map((now) => findBreaks(program.getTypeChecker(), old as ts.Symbol, now, ["open"]));
});

for (const [i, [title, from, , ...expected]] of changes.entries()) {
  it(title, () => {
    expect(released).toContain(from);
    expect(results[i]).toEqual(expected);
  });
}
