import { NamespaceName, TopicName } from "@pulsewire/protocol";
import { domainOf, isSystemTopic, reasonOf, unlessThrown, withoutDomain } from "@pulsewire/protocol/internal";
import type { PatternCompiler } from "../../hidden-options/receiving.ts";
import { fromJavaPattern } from "./java-pattern.ts";
import { isPortablePattern } from "./portable-pattern.ts";

/** The flags that affect matching. The rest only affect searching. */
const FLAGS = /^[isuv]*$/;
/** Java's flag for ignoring case, where it covers the whole topic. */
const IGNORE_CASE = /^((?:[a-z-]+:\/\/)?(?:[^/]+\/[^/]+\/)?)\(\?i\)/;
/** A dot, a class, or in the group any other escape. */
const WILDCARD = /\.|\[(?:\\.|[^\\\]])*\]|\\[dDsSwW]|\\[pP]\{[^}]*\}|(\\.)/g;
const DEFAULT_NAMESPACE = "public/default";

/** The message completes "topicsPattern must be …". */
export class InvalidPatternError extends Error {}

/** Matches topic names within one namespace. */
export interface TopicsPattern {
  /** The literal namespace prefix of the pattern. */
  readonly namespace: string;
  /** The pattern's domain prefix. Not used for matching. */
  readonly domain: "persistent" | "non-persistent" | undefined;
  /** The pattern to send to the broker, without a domain. Undefined if it is not portable. */
  readonly brokerPattern: string | undefined;
  /** Tests a full topic name, ignoring any partition suffix. System topics never match. */
  readonly matches: (topic: string) => boolean;
  /** Whether the pattern's text for the topic contains this word. */
  readonly mentions: (word: string) => boolean;
  /** Whether the pattern matches a topic without a wildcard or character class, as `a-(b|c)` matches `a-b`. */
  readonly spellsOut: (topic: string) => boolean;
  /** Returns a promise if the next match must wait, so that other work can run. */
  readonly waitForTurn?: (() => Promise<void> | undefined) | undefined;
}

/**
 * Parses `[domain://]tenant/namespace/topic` as the Java client does. Tenant and namespace are literal and default to
 * `public/default`. The whole name must match.
 *
 * @throws InvalidPatternError
 */
export function parseTopicsPattern(pattern: RegExp | string, compiler?: PatternCompiler): TopicsPattern {
  const { source: anchored, flags } = sourceOf(pattern);
  if (!FLAGS.test(flags)) throw new InvalidPatternError("a regular expression with no flags other than i, s, u and v");
  const source = withoutAnchors(anchored);
  const domain = domainOf(source);
  if (domain === "topic" || domain === "segment") {
    throw new InvalidPatternError("a pattern of classic topics (list scalable topics in topics)");
  }
  const rest = withoutDomain(source);
  const parts = rest.split("/");
  const isShort = parts.length === 1 && domain === undefined;
  if (!isShort && parts.length < 3)
    throw new InvalidPatternError("tenant/namespace/topic, or just the topic for public/default");
  const namespace = isShort ? DEFAULT_NAMESPACE : namespaceOf(parts);
  const full = isShort ? `${DEFAULT_NAMESPACE}/(?:${rest})` : rest;
  // Java matches code points, as JavaScript does with the u flag.
  const compile = (text: string): RegExp =>
    checked(() => new RegExp(text, typeof pattern === "string" ? `${flags}u` : flags));
  // On its own first, because the group around it would balance `a)|(b`.
  compile(rest);
  const native = compile(`^(?:${full})$`);
  const custom = compiler?.(full, native.flags);
  const expression = custom ?? native;
  const fold = (text: string): string => (flags.includes("i") ? text.toLowerCase() : text);
  const local = fold(isShort ? rest : parts.slice(2).join("/"));
  const nameOf = (topic: string): string => withoutDomain(TopicName.parse(topic).partitionedTopic.toString());
  const spellsOut = (topic: string): boolean => {
    // A dot is also a character of topic names.
    const literal = full.replace(WILDCARD, (_, other?: string) => other ?? "\\.");
    return (compiler?.(literal, native.flags) ?? compile(`^(?:${literal})$`)).test(nameOf(topic));
  };
  return {
    namespace,
    domain,
    brokerPattern: flags === "" && custom?.isSafeForBroker !== false && isPortablePattern(full) ? full : undefined,
    mentions: (word) => local.includes(fold(word)),
    spellsOut: (topic) => unlessThrown(() => spellsOut(topic)) === true,
    waitForTurn: custom?.waitForTurn,
    matches: (topic) => !isSystemTopic(topic) && expression.test(nameOf(topic)),
  };
}

function sourceOf(pattern: RegExp | string): Pick<RegExp, "source" | "flags"> {
  if (typeof pattern !== "string") return { source: pattern.source.replaceAll("\\/", "/"), flags: pattern.flags };
  const source = checked(() => fromJavaPattern(pattern));
  return { source: source.replace(IGNORE_CASE, "$1"), flags: IGNORE_CASE.test(source) ? "i" : "" };
}

function checked<T>(parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw new InvalidPatternError(`a valid regular expression in JavaScript's syntax (${reasonOf(cause)})`, { cause });
  }
}

function namespaceOf([tenant = "", namespace = ""]: readonly string[]): string {
  try {
    return NamespaceName.of(tenant, namespace).toString();
  } catch (cause) {
    throw new InvalidPatternError("a pattern with a literal tenant and namespace", { cause });
  }
}

/** Anchors are redundant, because the whole name must match. */
function withoutAnchors(source: string): string {
  const start = source.startsWith("^") ? 1 : 0;
  const isAnchored = source.endsWith("$") && !/(?:^|[^\\])(?:\\\\)*\\\$$/.test(source);
  return source.slice(start, isAnchored ? -1 : undefined);
}
