// Reads the definitions and commands from the guide itself, so that the tests cannot drift from it.
import { readFileSync } from "node:fs";
import { compileFunction } from "node:vm";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import { z } from "zod";
import { type CliContext, cliJson } from "../../../src/cli/run-cli.ts";

const GUIDE = readFileSync(new URL("../../../../../docs/schema-evolution.md", import.meta.url), "utf8");

/** Returns the code under a heading and its subheadings. */
function codeOf(heading: string, language: string): string {
  const section = new RegExp(`^(#+) ${heading}$(.*?)^(\\1|##) `, "ms").exec(GUIDE)?.[2] ?? "";
  const blocks = [...section.matchAll(/^```([\w ]+)$(.*?)^```/gms)].filter(([, info]) => info === language);
  if (blocks.length === 0) throw new Error(`the guide has no ${language} block under "${heading}"`);
  return blocks.map(([, , code]) => code).join("");
}

/** Returns the definition that a section calls `version`, for the test's topic. */
export function definitionOf({ topic }: CliContext, heading: string, version: string): TopicDefinition<unknown> {
  const code = codeOf(heading, "ts fragment").replaceAll('"orders"', JSON.stringify(topic));
  return compileFunction(`${code}return ${version};`, ["defineTopic", "z"])(defineTopic, z);
}

/** Runs a section's `pulsewire` command on the test's topic or namespace. */
export async function runCommand(context: CliContext, heading: string): Promise<void> {
  const words = /^pulsewire (.*)$/m.exec(codeOf(heading, "sh"))?.[1]?.split(" ");
  if (words === undefined) throw new Error(`the guide has no pulsewire command under "${heading}"`);
  const names: Record<string, string> = { orders: context.topic, "public/default": context.namespace };
  await cliJson(context, ...words.map((word) => names[word] ?? word));
}
