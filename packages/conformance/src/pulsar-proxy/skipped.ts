import { usesProxy } from "../run/environment.ts";

const NO_WATCHERS = "the proxy has no topic list watchers";

/** Keyed by `"<group title>"` or `"<group title> > <test title>"`. */
const reasons: Readonly<Record<string, string>> = {
  "a client behind a SOCKS5 or SNI proxy": "these proxies lead to the broker's own ports",
  "an unknown listener": "the proxy ignores listenerName",
  "a pattern consumer > starts with no matches and discovers new topics without polling": NO_WATCHERS,
  "a pattern consumer > skips system topics, but not a user's topic that starts with two underscores": NO_WATCHERS,
  "a pattern consumer > watches a pattern in Java's syntax": NO_WATCHERS,
  "a pattern consumer > resumes watching topics after a reconnect": NO_WATCHERS,
};

/** Returns why a test cannot pass in this run, if the run goes through Apache Pulsar's proxy. */
export function whySkippedBehindProxy(group: string, behaviour: string): string | undefined {
  return usesProxy() ? (reasons[group] ?? reasons[`${group} > ${behaviour}`]) : undefined;
}
