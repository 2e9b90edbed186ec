import { randomUUID } from "node:crypto";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { decodeText, reasonOf } from "@pulsewire/protocol/internal";
import { stringify as formatProperties } from "dot-properties";
import { readClientConf, type Values } from "./client-conf.ts";
import { CommandError, codeOf, EXIT } from "./errors.ts";

const NAME = /^[a-z\d][\w.-]{0,63}$/i;
const EXTENSION = ".conf";
const SELECTION = "selected-context";

/** Owns the user's named contexts. Each is a client.conf in the configuration folder. */
export class NamedContexts {
  readonly #folder: string | undefined;

  constructor(env: Values) {
    const home = env["HOME"] && join(env["HOME"], ".config");
    const bases = [env["XDG_CONFIG_HOME"], process.platform === "win32" ? env["APPDATA"] : home];
    // A relative folder would let the working directory choose the cluster.
    const base = bases.find((each) => each !== undefined && isAbsolute(each));
    this.#folder = base && join(base, "pulsewire");
  }

  names(): string[] {
    const files = this.#read("contexts", (path) => readdirSync(path)) ?? [];
    const names = files.filter((file) => file.endsWith(EXTENSION)).map((file) => file.slice(0, -EXTENSION.length));
    return names.filter((name) => NAME.test(name)).sort();
  }

  /** Returns the name that {@link select} stored. */
  selected(): string | undefined {
    return this.#read(SELECTION, (path) => decodeText(readFileSync(path), "it").trim());
  }

  select(name: string | undefined): void {
    if (name === undefined) removeIfExists(this.#path(SELECTION));
    else writePrivately(this.#path(SELECTION), `${name}\n`);
  }

  fileOf(name: string): string {
    if (NAME.test(name)) return this.#path("contexts", name + EXTENSION);
    const rule = 'use up to 64 letters, digits, "-", "_" and ".", and start with a letter or digit';
    throw new CommandError(`invalid context name ${JSON.stringify(name)}: ${rule}`, EXIT.usage);
  }

  has(name: string): boolean {
    return existsSync(this.fileOf(name));
  }

  /** Throws if the context is missing or names no cluster, so that it never means localhost. */
  load(name: string): Values {
    const file = this.#existing(name);
    const conf = readClientConf(file);
    if ((conf["brokerServiceUrl"] ?? conf["webServiceUrl"] ?? conf["serviceUrl"]) !== undefined) return conf;
    throw new CommandError(`context "${name}" has no URL; set brokerServiceUrl in ${file}`, EXIT.usage);
  }

  save(name: string, conf: Values): void {
    writePrivately(this.fileOf(name), `${formatProperties(conf, { keySep: "=", lineWidth: null })}\n`);
  }

  async delete(name: string, confirm: () => Promise<void>): Promise<void> {
    const file = this.#existing(name);
    await confirm();
    unlinkSync(file);
  }

  #existing(name: string): string {
    if (this.has(name)) return this.fileOf(name);
    const names = this.names();
    const advice = names.length === 0 ? 'add it with "pulsewire context add"' : `choose one of ${names.join(", ")}`;
    throw new CommandError(`context "${name}" does not exist; ${advice}`, EXIT.usage);
  }

  #path(...names: string[]): string {
    if (this.#folder !== undefined) return join(this.#folder, ...names);
    throw new CommandError("contexts need a folder; set XDG_CONFIG_HOME to an absolute path", EXIT.usage);
  }

  #read<T>(name: string, read: (path: string) => T): T | undefined {
    // A service account may have no home, or one that it cannot enter.
    if (this.#folder === undefined || !existsSync(this.#path(name))) return undefined;
    try {
      return read(this.#path(name));
    } catch (error) {
      throw new CommandError(`cannot read ${this.#path(name)}: ${codeOf(error) ?? reasonOf(error)}`, EXIT.usage);
    }
  }
}

/** Replaces a file in one step. Only its owner can read it. */
function writePrivately(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const temporary = `${file}.${randomUUID()}.tmp`;
  try {
    writeFileSync(temporary, text, { mode: 0o600, flush: true });
    renameSync(temporary, file);
  } finally {
    removeIfExists(temporary);
  }
}

function removeIfExists(file: string): void {
  if (lstatSync(file, { throwIfNoEntry: false }) !== undefined) unlinkSync(file);
}
