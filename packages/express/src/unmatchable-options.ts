// Finds option values that no request can match. They only warn, because the rest of the route still works.
import { constants } from "node:os";
import type { Logger } from "@pulsewire/client";
import { topicNameOf, warnOnce } from "@pulsewire/protocol/internal";
import type { RouteTopic } from "./broker/route-topic.ts";

/** A token of RFC 9110 without `*`, or an HTTP/2 pseudo-header. */
const HEADER_NAME = /^:?[\w!#$%&'+.^`|~-]+$/;

/** A glob, a regular expression, or a prefix such as `ce-`. */
const HEADER_PATTERN = /[*^|]|[-+$]$/;

/** These senders also sign a timestamp or the URL. */
const SIGNS_MORE_THAN_BODY = /^(stripe|svix|paddle|x-slack|x-twilio|x-zm)-signature$/i;

export function checkHeaderName(option: string, name: string, logger: Logger): void {
  if (HEADER_PATTERN.test(name)) {
    const remedy =
      option === "propagate" ? 'list each header, or copy them in a "properties" function' : "use the full name";
    warn(logger, option, name, `is not a pattern: ${remedy}`);
  } else if (!HEADER_NAME.test(name)) {
    warn(logger, option, name, 'matches no header: write one name, without spaces or a colon, such as "X-Request-Id"');
  } else if (name.startsWith("HTTP_")) {
    const header = name.slice("HTTP_".length).replaceAll("_", "-").toLowerCase();
    warn(logger, option, name, `is the name of a CGI variable: write "${header}"`);
  }
}

export function checkSignatureHeader(name: string, logger: Logger): void {
  if (!SIGNS_MORE_THAN_BODY.test(name)) return;
  warn(logger, "hmac header", name, `signs more than the body: call the sender's library in "verify" instead`);
}

export function checkTopics(option: string, topics: readonly RouteTopic[], logger: Logger): void {
  const remedy = option === "allowTopics" ? 'list each topic, or check the name in "authorize"' : "name each topic";
  for (const name of topics.map(topicNameOf)) {
    if (name.includes("*")) warn(logger, option, name, `is one topic with a * in its name, not a pattern: ${remedy}`);
  }
}

export function checkOrigin(origin: string, logger: Logger): void {
  if (origin.includes("*")) {
    const remedy = 'list each origin, or omit "origins" and check request.headers.origin in "authorize"';
    warn(logger, "origins", origin, `is not a pattern: ${remedy}`);
    return;
  }
  const address = origin.includes("://") ? origin.replace(/^ws/i, "http") : `https://${origin}`;
  const url = URL.canParse(address) ? new URL(address) : undefined;
  // `url.origin` is "null" for the schemes of apps and browser extensions.
  const sent = url && `${url.protocol}//${url.host}`;
  if (origin === sent || origin === "null") return;
  warn(logger, "origins", origin, `matches no page: write one origin, such as "${sent ?? "https://shop.example"}"`);
}

export function checkPathPrefix(path: string, logger: Logger): void {
  if (!/\/:|[*?#{]|[^!-~]/.test(path)) return;
  warn(logger, "path", path, 'is compared literally with the start of the URL: write a fixed prefix, such as "/ws"');
}

export function checkSignal(name: string, logger: Logger): void {
  // Other events of the process, such as "disconnect", also work, and each platform has its own signals.
  const signal = `SIG${name.trim().toUpperCase().replace(/^SIG/, "")}`;
  if (signal !== name && signal in constants.signals) warn(logger, "signals", name, `never fires: write "${signal}"`);
}

function warn(logger: Logger, option: string, value: string, problem: string): void {
  warnOnce(logger, "PULSEWIRE_NEVER_MATCHES", `${option} ${JSON.stringify(value)} ${problem}`);
}
