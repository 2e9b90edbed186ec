// Reads and writes a project's package.json in the format that the user saved it in.
import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { CommandError } from "../lib/command-error.mjs";

/**
 * @typedef {object} Manifest
 * @property {string} folder
 * @property {string} file
 * @property {Record<string, any>} data
 * @property {() => string} print returns `data` with the file's byte order mark, indentation and line endings
 */

/**
 * @param {string} folder
 * @param {object} [initial] the contents if the file does not exist
 * @returns {Manifest}
 */
export function readManifest(folder, initial = {}) {
  const file = join(folder, "package.json");
  const text = readText(file, `${JSON.stringify(initial, undefined, 2)}\n`);
  const data = parse(file, text.replace(/^\uFEFF/, ""));
  const indent = /^[ \t]+(?=")/m.exec(text)?.[0] ?? "  ";
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const start = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const end = text.slice(text.trimEnd().length);
  const print = () => `${start}${JSON.stringify(data, undefined, indent).replaceAll("\n", newline)}${end}`;
  return { folder, file, data, print };
}

/** Reads a file that `add` may write again, with its byte order mark. npm, pnpm and Yarn read only UTF-8. */
export function readText(file, ifMissing = "") {
  if (!existsSync(file)) return ifMissing;
  const bytes = readFileSync(file);
  if (!isUtf8(bytes) || bytes.includes(0)) throw new CommandError(`${file} is not UTF-8 text; save it as UTF-8`);
  return bytes.toString();
}

/** A package that is needed in several sections goes in the first of them. */
export const sections = ["dependencies", "optionalDependencies", "devDependencies"];

/** Returns the dependencies in all sections of a package.json. */
export function listed(data) {
  return Object.assign({}, data.peerDependencies, ...sections.map((section) => data[section]));
}

function parse(file, text) {
  try {
    const data = JSON.parse(text);
    if (data?.constructor !== Object) throw new Error("expected an object");
    return data;
  } catch (error) {
    throw new CommandError(`${file} is invalid: ${error.message}`);
  }
}
