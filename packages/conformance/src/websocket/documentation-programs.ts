import { readFileSync } from "node:fs";

const documentation = new URL("../../interop/websocket/documentation.md", import.meta.url);

/** An example program from Pulsar's documentation. */
export interface DocumentationProgram {
  readonly language: "python" | "js";
  readonly kind: "producer" | "consumer" | "reader";
  readonly source: string;
}

/** Returns the example programs with the given address and topic substituted. */
export function documentationPrograms(address: string, topic: string): readonly DocumentationProgram[] {
  const text = readFileSync(documentation, "utf8");
  const blocks = text.matchAll(/^## \S+ (producer|consumer|reader)\n\n```(python|js)\n(.*?)^```$/gmsu);
  return Array.from(blocks, ([, kind, language, source = ""]) => ({
    kind: kind as DocumentationProgram["kind"],
    language: language as DocumentationProgram["language"],
    source: source.replaceAll("localhost:8080", address).replaceAll("my-topic", topic),
  }));
}
