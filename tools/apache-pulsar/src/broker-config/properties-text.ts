/** Broker settings, named as in `broker.conf`. */
export type Settings = Readonly<Record<string, string | number | boolean>>;

/** Serializes settings as a Java properties file. */
export function toPropertiesText(settings: Settings): string {
  return Object.entries(settings)
    .map(([key, value]) => `${escapeKey(key)}=${escapeValue(String(value))}\n`)
    .join("");
}

function escapeKey(key: string): string {
  return escapeCommon(key).replace(/[ :=#!]/gu, (character) => `\\${character}`);
}

function escapeValue(value: string): string {
  return escapeCommon(value).replace(/^ /u, "\\ ");
}

function escapeCommon(text: string): string {
  return text
    .replace(/\\/gu, "\\\\")
    .replace(/\n/gu, "\\n")
    .replace(/\r/gu, "\\r")
    .replace(/\t/gu, "\\t")
    .replace(/[^\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
