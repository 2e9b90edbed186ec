import { createHmac, randomBytes } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { type Logger, TokenAuthentication } from "@pulsewire/client";
import { addCleanup } from "./serve.ts";

export const SOON = { timeout: 30_000, interval: 20 };

/** Returns a logger that keeps Pulsewire's own reports, each as its code and message. */
export function printedLines(): { readonly lines: string[]; readonly logger: Logger } {
  const lines: string[] = [];
  const log = (message: string, fields?: Readonly<Record<string, unknown>>): void => {
    const code = String(fields?.["code"]);
    if (code.startsWith("PULSEWIRE_")) lines.push(`${code} ${message}`);
  };
  return { lines, logger: { debug() {}, info() {}, warn: log, error: log } };
}

/** Starts a broker that needs tokens and grants, and creates no topics by itself. */
export async function startLockedBroker() {
  const secretKey = randomBytes(32);
  const tokenOf = (role: string, key: Uint8Array | string = secretKey): string => {
    const parts = [{ alg: "HS256" }, { sub: role }].map((part) => Buffer.from(JSON.stringify(part)));
    const text = parts.map((part) => part.toString("base64url")).join(".");
    return `${text}.${createHmac("sha256", key).update(text).digest("base64url")}`;
  };
  const broker = await EmbeddedBroker.start({
    authentication: { token: { secretKey } },
    authorization: { superUserRoles: ["admin"] },
    config: { allowAutoTopicCreation: false },
  });
  addCleanup(() => broker.close());
  const asAdmin = new TokenAuthentication(tokenOf("admin"));
  const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl, authentication: asAdmin });
  addCleanup(() => admin.close());
  return { broker, admin, asAdmin, tokenOf };
}
