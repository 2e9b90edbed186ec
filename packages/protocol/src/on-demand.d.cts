export function crypto(): typeof import("node:crypto");
export function zlib(): typeof import("node:zlib");
