import { expect, it } from "vitest";
import { findMentions } from "./find-mentions.ts";

const find = (format: "markdown" | "source", ...lines: string[]): string[] =>
  findMentions(lines.join("\n"), format, ["read", "topics"]).map(
    ({ line, words, isComplete }) => `${line}${isComplete ? " complete" : ""}: ${words.join(",")}`,
  );

it("splits the commands of a shell block into words", () => {
  const found = find(
    "markdown",
    "```sh",
    `npx pulsewire read a | pulsewire produce b '{"id": 7}' > out # or pulsewire consume`,
    "pulsewire-broker \\",
    "  --port 0 2> log",
    "```",
  );
  expect(found).toEqual([
    "2 complete: pulsewire,read,a",
    '2 complete: pulsewire,produce,b,{"id": 7}',
    "2: pulsewire,consume",
    "3 complete: pulsewire-broker,--port,0",
  ]);
});

it("finds commands and flags in inline code, also across lines", () => {
  const found = find("markdown", "Run `pulsewire topics", "show <topic>` or `read --follow` with `--count 1`.");
  expect(found).toEqual(["1: pulsewire,topics,show,<topic>", "2: read,--follow", "2: --count,1"]);
});

it("finds commands and flags in strings and comments, also across lines", () => {
  const found = find(
    "source",
    "// See `pulsewire schemas",
    "// show`.",
    `fail('run "topics ' +`,
    `  'list", or pass --force');`,
  );
  expect(found).toEqual(["1: pulsewire,schemas,show", "3: topics,list", "4: --force"]);
});

it("ignores paths, other programs, prose and decrements", () => {
  expect(find("markdown", "`cd /to/pulsewire now`, `node --test`, `bench --sides pulsewire --rows a`")).toEqual([]);
  expect(find("source", 'if (--left === 0) fail("topics or partitions", list[--depth]);')).toEqual([]);
});
