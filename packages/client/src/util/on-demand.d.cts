export function http(): typeof import("node:http");
export function https(): typeof import("node:https");
export function tls(): typeof import("node:tls");
export function socks(): typeof import("socks");
/** Throws if this optional peer is not installed. */
export function avsc(): typeof import("avsc");
