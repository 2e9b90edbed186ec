import type { Request } from "express";

const CHARSET = /;\s*charset\s*=\s*"?([^\s";]+)"?/i;
const JSON_TYPE = /^[^;]*[/+]json\s*(;|$)/i;

/** Returns the lowercase charset of a media type, unless it is UTF-8 or missing. */
export function otherCharset(type: string | undefined): string | undefined {
  const charset = CHARSET.exec(type ?? "")?.[1]?.toLowerCase();
  return charset === "utf-8" || charset === "utf8" ? undefined : charset;
}

/** Returns the media type of a text after its conversion to UTF-8. */
export function withUtf8(type: string): string {
  return otherCharset(type) === undefined ? type : type.replace(CHARSET, "; charset=utf-8");
}

/** Whether a request's media type is JSON, including a type such as `application/cloudevents+json`. */
export function declaresJson({ headers }: Request): boolean {
  return JSON_TYPE.test(headers["content-type"] ?? "");
}
