import { TopicName } from "@pulsewire/protocol";
import { re2js } from "../on-demand.cjs";

/** Limits the memory that a watcher keeps. Counted repetitions make a large program from a short pattern. */
const MAX_PROGRAM_SIZE = 2000;

/** Tests a fully qualified topic name. */
export type TopicPattern = (topic: string) => boolean;

/**
 * Compiles a topic pattern. Matching ignores the domain and the partition suffix. Returns undefined for an unsupported
 * pattern, which the client then evaluates itself. Apache Pulsar uses RE2 too, but falls back to Java's engine, which
 * can take exponential time.
 *
 * Lookarounds, backreferences, `\p{Alpha}`, `&&` and very large repetitions are unsupported, so a client finds new
 * topics for such a pattern only by polling.
 */
export function createTopicPattern(text: string): TopicPattern | undefined {
  // In a character class, Java reads `&&` as an intersection, but RE2 does not.
  if (text.includes("&&")) return undefined;
  const { RE2JS, RE2JSException } = re2js();
  try {
    // The empty alternative matches no topic. It keeps re2js from building megabytes of tables for `^\pL{990}$`.
    const pattern = RE2JS.compile(`|${withoutDomain(text)}`);
    if (pattern.programSize() > MAX_PROGRAM_SIZE) return undefined;
    // Not `pattern.matches`, which caches up to 8 MiB of states for each pattern.
    return (topic) => pattern.matcher(withoutDomain(TopicName.parse(topic).partitionedTopic.toString())).matches();
  } catch (error) {
    if (error instanceof RE2JSException) return undefined;
    throw error;
  }
}

/** Drops `persistent://` and the like, but keeps a `^` before it. */
function withoutDomain(text: string): string {
  const at = text.indexOf("://");
  if (at < 0) return text;
  return `${text.startsWith("^") ? "^" : ""}${text.slice(at + 3)}`;
}
