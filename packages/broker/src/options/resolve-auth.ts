import { isTexts } from "@pulsewire/protocol/internal";
import type { AuthenticationOptions, TokenAuthenticationOptions } from "../auth/authentication-options.ts";
import type { AuthorizationOptions } from "../auth/authorization-options.ts";
import type { OptionReader } from "./option-reader.ts";
import { isPem, type ResolvedTlsOptions } from "./resolve-tls.ts";

export function readAuthentication(
  options: OptionReader | undefined,
  tls: ResolvedTlsOptions | undefined,
): AuthenticationOptions | undefined {
  if (options === undefined) return undefined;
  const resolved: AuthenticationOptions = {
    token: readToken(options.section("token")),
    basic: readBasic(options.section("basic")),
    tls: options.boolean("tls", false),
  };
  if (resolved.tls === true && tls?.ca === undefined) {
    options.report("tls", "requires tls.ca to verify client certificates");
  }
  const isEmpty = resolved.token === undefined && resolved.basic === undefined && resolved.tls !== true;
  if (isEmpty) options.report("token", "is required unless basic or tls is set");
  options.finish();
  return resolved;
}

export function readAuthorization(options: OptionReader | undefined): AuthorizationOptions | undefined {
  if (options === undefined) return undefined;
  const superUserRoles = options.value("superUserRoles", [], isTexts, "an array of non-empty strings");
  const proxyRoles = options.value("proxyRoles", [], isTexts, "an array of non-empty strings");
  const allowWildcardsMatching = options.boolean("allowWildcardsMatching", false);
  options.finish();
  return { superUserRoles, proxyRoles, allowWildcardsMatching };
}

function readToken(token: OptionReader | undefined): TokenAuthenticationOptions | undefined {
  if (token === undefined) return undefined;
  const resolved: TokenAuthenticationOptions = {
    secretKey: token.value("secretKey", undefined, isPem, "bytes or a base64 string"),
    publicKey: token.value("publicKey", undefined, isPem, "a PEM string or DER bytes"),
    roleClaim: token.text("roleClaim") ?? "sub",
    audience: token.text("audience"),
  };
  if (!token.has("secretKey") && !token.has("publicKey"))
    token.report("secretKey", "is required unless publicKey is set");
  token.finish();
  return resolved;
}

function readBasic(basic: OptionReader | undefined): AuthenticationOptions["basic"] {
  if (basic === undefined) return undefined;
  const isUsers = (value: unknown): value is Readonly<Record<string, string>> =>
    typeof value === "object" &&
    value !== null &&
    !Array.isArray(value) &&
    Object.entries(value).every(([user, password]) => isUserName(user) && typeof password === "string");
  if (!basic.has("users")) basic.report("users", "is required");
  const users = basic.value("users", {}, isUsers, "an object that maps usernames (without colons) to passwords");
  basic.finish();
  return { users };
}

// The credential is `user:password`.
function isUserName(name: string): boolean {
  return name !== "" && !name.includes(":");
}
