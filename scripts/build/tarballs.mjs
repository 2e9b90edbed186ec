// Packs the scoped packages for `pulsewire add`, which copies the tarballs into a project.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { create } from "tar";
import { copy, remove } from "../lib/files.mjs";
import { copiedPaths, publishedPackages } from "../lib/published-packages.mjs";
import { repository } from "../pnpm.mjs";

/** @import { Build } from "../add/build-record.mjs" */
/** @import { PublishedPackage } from "../lib/published-packages.mjs" */

/**
 * @typedef {object} Tarball an entry of index.json
 * @property {string} name
 * @property {string[]} shortNames the name without its scope, and the package's directory
 * @property {string} file
 * @property {string[]} needs the Pulsewire packages it depends on
 * @property {Record<string, string>} peers the other packages that the project must provide
 * @property {Record<string, string>} supports the ranges of those peers and the optional ones
 */

/**
 * Writes one tarball per published package, index.json and version.json to `target`.
 * @param {string} target
 * @param {(source: PublishedPackage) => string} builtFolder returns the directory with the package's `files`
 */
export function buildTarballs(target, builtFolder) {
  mkdirSync(target, { recursive: true });
  const index = publishedPackages().map((source) => {
    const { name, subpath, folder, version, dependencies = {}, peerDependencies = {}, peerDependenciesMeta } = source;
    const bytes = pack(source, builtFolder(source));
    // Lockfiles and Yarn's cache identify a tarball by its path, so other contents need another name.
    const file = `${subpath}-${version}-${createHash("sha256").update(bytes).digest("hex").slice(0, 10)}.tgz`;
    writeFileSync(join(target, file), bytes);
    const peers = Object.entries(peerDependencies).filter(([peer]) => !peerDependenciesMeta?.[peer]?.optional);
    const needs = Object.keys(dependencies).filter(isOurs);
    const supports = Object.fromEntries(Object.entries(peerDependencies).filter(([peer]) => !isOurs(peer)));
    return { name, shortNames: [subpath, basename(folder)], file, needs, peers: Object.fromEntries(peers), supports };
  });
  writeFileSync(join(target, "index.json"), JSON.stringify(index));
  // Kept outside the tarballs, so that a package that has not changed keeps its file name.
  writeFileSync(join(target, "version.json"), JSON.stringify(describeBuild(repository)));
}

/**
 * Returns the version and the commit of the source in `root`.
 * @param {string} root
 * @returns {Build}
 */
export function describeBuild(root) {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  // Without --git-dir, git could find a parent folder's repository.
  const { status, stdout } = spawnSync("git", ["--git-dir=.git", "rev-parse", "HEAD"], { cwd: root, encoding: "utf8" });
  // npm downloads a GitHub repository as an archive without .git. `git archive` writes the commit into this file.
  const commit = status === 0 ? stdout : readFileSync(join(root, "scripts/build/archived-commit.txt"), "utf8");
  return { version, commit: /^[0-9a-f]{40,}/.exec(commit)?.[0] };
}

/**
 * @param {PublishedPackage} source
 * @param {string} built
 */
function pack(source, built) {
  const staging = mkdtempSync(join(tmpdir(), "pulsewire-tarball-"));
  try {
    const contents = join(staging, "package");
    for (const file of copiedPaths(source)) copy(join(built, file), join(contents, file));
    copy(join(source.folder, "README.md"), join(contents, "README.md"));
    copy(join(repository, "LICENSE"), join(contents, "LICENSE"));
    writeFileSync(join(contents, "package.json"), `${JSON.stringify(manifestOf(source), undefined, 2)}\n`);
    // A fixed order and time give the same bytes for the same commit.
    const paths = readdirSync(staging, { recursive: true, encoding: "utf8" }).sort();
    const file = join(staging, "package.tgz");
    const mtime = new Date("2000-01-01T00:00:00Z");
    create({ file, cwd: staging, sync: true, gzip: true, portable: true, noDirRecurse: true, mtime }, paths);
    return readFileSync(file);
  } finally {
    remove(staging);
  }
}

/**
 * Turns dependencies on other Pulsewire packages into optional peers, which package managers take from the project, so
 * it needs no overrides. Our peers that were optional already are left out, because the project need not list them:
 * pnpm fetches such a peer from the registry if another package in the workspace has it.
 * @param {PublishedPackage} source
 */
function manifestOf({ folder, subpath, scripts, devDependencies, ...manifest }) {
  const { dependencies = {}, peerDependencies, peerDependenciesMeta, version } = manifest;
  const ours = Object.keys(dependencies).filter(isOurs);
  const forOurs = (value) => Object.fromEntries(ours.map((name) => [name, value]));
  const withoutOurs = (field = {}) => Object.fromEntries(Object.entries(field).filter(([name]) => !isOurs(name)));
  return {
    ...manifest,
    dependencies: withoutOurs(dependencies),
    peerDependencies: { ...withoutOurs(peerDependencies), ...forOurs(version) },
    peerDependenciesMeta: { ...withoutOurs(peerDependenciesMeta), ...forOurs({ optional: true }) },
  };
}

/** @param {string} name */
function isOurs(name) {
  return name.startsWith("@pulsewire/");
}
