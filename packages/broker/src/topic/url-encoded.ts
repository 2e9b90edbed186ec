/** Encodes like Java's URLEncoder (`s/ü x` becomes `s%2F%C3%BC+x`), which Pulsar uses for cursor names. */
export function urlEncoded(text: string): string {
  return encodeURIComponent(text)
    .replaceAll("%20", "+")
    .replace(/[!'()~]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
}
