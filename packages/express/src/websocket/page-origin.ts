import type { IncomingHttpHeaders } from "node:http";
import type { UpgradeRejection } from "@pulsewire/gateway";

/** Refuses another site's page. CORS does not cover WebSockets, so a browser would add the user's cookies for it. */
export function checkPageOrigin(
  headers: IncomingHttpHeaders,
  origins: readonly string[] | "any" | undefined,
): UpgradeRejection | undefined {
  const { origin } = headers;
  if (origin === undefined || origins === "any") return undefined;
  if (origins === undefined ? isOwnHost(origin, headers) : origins.includes(origin)) return undefined;
  // Any site can send this origin from a sandboxed frame, so listing it is no remedy.
  if (origin === "null")
    return { status: 403, reason: "the page has no origin: serve it over HTTP, without a sandbox" };
  const remedy = origins === undefined ? ", or a proxy must pass on the Host header" : "";
  return { status: 403, reason: `origins needs ${JSON.stringify(origin)}${remedy}` };
}

/** Ignores ports, as cookies do. A page can set neither header, so both can be trusted without a known proxy. */
function isOwnHost(origin: string, { host = "", "x-forwarded-host": forwarded = "" }: IncomingHttpHeaders): boolean {
  const name = hostNameOf(origin);
  const hosts = [host, ...String(forwarded).split(",")];
  return name !== "" && hosts.some((each) => hostNameOf(`http://${each.trim()}`) === name);
}

function hostNameOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname : "";
}
