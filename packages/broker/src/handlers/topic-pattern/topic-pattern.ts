import { TopicName } from "@pulsewire/protocol";
import { UnsupportedPattern } from "./pattern-node.ts";
import { parsePattern } from "./pattern-parser.ts";
import { PatternProgram } from "./pattern-program.ts";

/** Tests a fully qualified topic name. */
export type TopicPattern = (topic: string) => boolean;

/**
 * Compiles a topic pattern. Matching ignores the domain and the partition suffix. Returns undefined for an unsupported
 * pattern, which the client then evaluates itself.
 */
export function createTopicPattern(text: string): TopicPattern | undefined {
  try {
    const program = new PatternProgram(parsePattern(withoutDomain(text)));
    return (topic) => program.matches(withoutDomain(TopicName.parse(topic).partitionedTopic.toString()));
  } catch (error) {
    if (error instanceof UnsupportedPattern) return undefined;
    throw error;
  }
}

/** Drops `persistent://` and the like, but keeps a `^` before it. */
function withoutDomain(text: string): string {
  const at = text.indexOf("://");
  if (at < 0) return text;
  return `${text.startsWith("^") ? "^" : ""}${text.slice(at + 3)}`;
}
