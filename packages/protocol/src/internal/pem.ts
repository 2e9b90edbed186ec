const BEGIN = "-----BEGIN ";
// A block without an end is kept, so that a truncated file fails to parse instead of losing a certificate.
const BLOCK = /(-----BEGIN [^-\n]+-----)(.*?)(-----END [^-\n]+-----|(?=-----BEGIN )|$)/gs;
// OpenSSL's traditional format for encrypted keys.
const ENCRYPTION_HEADERS = /^\s*(Proc-Type: *\S+)\s+(DEK-Info: *\S+)/;

/**
 * Restores PEM that passed through a secret store, an environment variable or an editor: line breaks that are escaped,
 * replaced or missing, indentation, quotes, a byte order mark, or base64 of the whole text. Returns undefined if the
 * value has no PEM block, e.g. because it is a path. It does not validate the blocks.
 */
export function normalizePem(value: string | Uint8Array): string | undefined {
  const given = decodeConfigText(value);
  const text = (given.includes(BEGIN) ? given : (decodeBase64Text(given) ?? ""))
    .replace(/\\+[rn]/g, "\n")
    .replaceAll("\\/", "/")
    // A certificate that is commented out must stay untrusted.
    .replace(/^[ \t]*#.*/gm, "");
  const blocks = [...text.matchAll(BLOCK)].map(([, begin, body = "", end]) => {
    const headers = ENCRYPTION_HEADERS.exec(body);
    const base64 = body.replace(ENCRYPTION_HEADERS, "").replace(/\s/g, "");
    const lines = [...(headers ? [headers[1], headers[2], ""] : []), ...(base64.match(/.{1,64}/g) ?? [])];
    return `${begin}\n${lines.join("\n")}\n${end}\n`;
  });
  return blocks.join("") || undefined;
}

/** Decodes a file as UTF-8, or as UTF-16 if it has that byte order mark, as Windows PowerShell writes it. */
export function decodeConfigText(value: string | Uint8Array): string {
  return typeof value === "string" ? value : new TextDecoder(encodingOf(value)).decode(value);
}

/** Decodes text from base64 or base64url, which may be wrapped or quoted. Returns undefined if it is neither. */
export function decodeBase64Text(text: string): string | undefined {
  const base64 = text.replace(/\\+[rn]|[\s"']/g, "");
  try {
    const binary = atob(base64.replaceAll("-", "+").replaceAll("_", "/"));
    return decodeConfigText(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
  } catch {
    return undefined;
  }
}

/** Returns the encoding that a byte order mark announces. Windows PowerShell writes UTF-16. */
export function encodingOf(start: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (start[0] === 0xff && start[1] === 0xfe) return "utf-16le";
  return start[0] === 0xfe && start[1] === 0xff ? "utf-16be" : "utf-8";
}
