// Refuses option values that no request can match. Each function throws an InvalidConfigurationError.
import { constants } from "node:os";
import { refuseOption } from "./option-reader.ts";

/** A token of RFC 9110 without `*`, or an HTTP/2 pseudo-header. */
const HEADER_NAME = /^:?[\w!#$%&'+.^`|~-]+$/;

/** A glob, a regular expression, or a prefix such as `ce-`. */
const HEADER_PATTERN = /[*^|]|[-+$]$/;

/** These senders also sign a timestamp or the URL. */
const SIGNS_MORE_THAN_BODY = /^(stripe|svix|paddle|x-slack|x-twilio|x-zm)-signature$/i;

export function checkHeaderName(option: string, name: string): void {
  if (HEADER_PATTERN.test(name)) {
    const remedy = option === "propagate" ? ' (list each header, or copy them in a "properties" function)' : "";
    refuseOption(option, name, `a header's full name, not a pattern${remedy}`);
  }
  if (!HEADER_NAME.test(name)) {
    refuseOption(option, name, 'one header name, without spaces or a colon, such as "X-Request-Id"');
  }
  if (name.startsWith("HTTP_")) {
    const header = name.slice("HTTP_".length).replaceAll("_", "-").toLowerCase();
    refuseOption(option, name, `a header name such as "${header}", not a CGI variable`);
  }
}

export function checkSignatureHeader(name: string): void {
  if (!SIGNS_MORE_THAN_BODY.test(name)) return;
  const expected = `a signature of the body alone (for this sender, call its library in "verify")`;
  refuseOption("hmac header", name, expected);
}

export function checkOrigin(origin: string): void {
  if (origin.includes("*")) {
    const remedy = 'list each origin, or pass "any" and check request.headers.origin in "authorize"';
    refuseOption("origins", origin, `exact origins, not patterns (${remedy})`);
  }
  const address = origin.includes("://") ? origin.replace(/^ws/i, "http") : `https://${origin}`;
  const url = URL.canParse(address) ? new URL(address) : undefined;
  // `url.origin` is "null" for the schemes of apps and browser extensions.
  const sent = url && `${url.protocol}//${url.host}`;
  if (origin === sent || origin === "null") return;
  refuseOption("origins", origin, `origins as browsers send them, such as "${sent ?? "https://shop.example"}"`);
}

export function checkPathPrefix(path: string): void {
  if (/\/:|[*?#{]|[^!-~]/.test(path)) refuseOption("path", path, 'a fixed prefix of the URL, such as "/ws"');
}

export function checkSignal(name: string): void {
  // Other events of the process, such as "disconnect", also work, and each platform has its own signals.
  const signal = `SIG${name.trim().toUpperCase().replace(/^SIG/, "")}`;
  if (signal !== name && signal in constants.signals) refuseOption("signals", name, `names such as "${signal}"`);
}
