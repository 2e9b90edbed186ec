// Finds the project around a directory: its package.json, its workspace and its package manager.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { CommandError } from "../lib/command-error.mjs";
import { readManifest, sections } from "./manifest.mjs";
import { isPnpmMember, npmRoot, packageManagers } from "./package-manager.mjs";

/** @import { Manifest } from "./manifest.mjs" */

/**
 * @typedef {object} Project
 * @property {Manifest} target the package to add to
 * @property {Manifest} root the workspace's root, or `target` outside a workspace
 * @property {Manifest[]} manifests those two, and the workspace's other packages that use the tarballs
 * @property {string[]} folders the root, and in a workspace all folders below it that have a package.json
 * @property {keyof typeof packageManagers} packageManager
 */

/** Where the tarballs go, relative to the root. */
export const vendorPath = "vendor/pulsewire";

/**
 * @param {string} cwd
 * @param {string | undefined} packageManager overrides the detected one
 * @returns {Promise<Project>}
 */
export async function findProject(cwd, packageManager) {
  // An empty directory is a new project, even below another one.
  const isEmpty = readdirSync(cwd).every((name) => name.startsWith("."));
  const existing = isEmpty ? undefined : ancestors(cwd).find((folder) => existsSync(join(folder, "package.json")));
  // "type" would change the meaning of existing .js files.
  const target = readManifest(existing ?? cwd, isEmpty ? { private: true, type: "module" } : { private: true });
  const workspace = await findWorkspace(target.folder, existing !== undefined);
  const root = workspace === undefined || workspace === target.folder ? target : readManifest(workspace);
  const below = workspace === undefined ? [] : packagesBelow(workspace);
  const others = below
    .filter((folder) => folder !== target.folder && usesTarballs(root.folder, folder))
    .map((folder) => readManifest(folder));
  const manifests = [...new Set([target, root, ...others])];
  const folders = [root.folder, ...below];
  return { target, root, manifests, folders, packageManager: packageManager ?? detectPackageManager(root) };
}

/**
 * Returns the packages of the workspace that list `name` in a section that is installed.
 * @param {Project} project
 * @param {string} name
 */
export async function membersThatList({ root, manifests, folders }, name) {
  const members = [];
  for (const folder of folders) {
    const data = readJson(join(folder, "package.json"));
    if (!sections.some((section) => data?.[section]?.[name] !== undefined)) continue;
    const known = manifests.find((each) => each.folder === folder);
    if (known !== undefined) members.push(known);
    else if ((await findWorkspace(folder, true)) === root.folder) members.push(readManifest(folder));
  }
  return members;
}

/** Returns the directory and its parents, nearest first. @param {string} folder */
export function ancestors(folder) {
  return folder === dirname(folder) ? [folder] : [folder, ...ancestors(dirname(folder))];
}

async function findWorkspace(folder, hasManifest) {
  for (const parent of ancestors(folder)) {
    const isPnpm = existsSync(join(parent, "pnpm-workspace.yaml"));
    if (!isPnpm && !readIfExists(join(parent, "package.json")).includes('"workspaces"')) continue;
    if (parent === folder) return parent;
    if (!hasManifest) {
      const fix = "use a folder outside it, or create a package.json here first";
      throw new CommandError(`${folder} is inside the workspace ${parent}; ${fix}`);
    }
    if (isPnpm) return (await isPnpmMember(parent, folder)) ? parent : undefined;
    // npm matches the patterns in "workspaces", which Yarn shares.
    if ((await npmRoot(folder)) === parent) return parent;
  }
  return undefined;
}

function usesTarballs(root, folder) {
  const path = relative(folder, join(root, vendorPath)).replaceAll("\\", "/");
  return readIfExists(join(folder, "package.json")).includes(`"file:${path}/`);
}

/** Returns the folders below `folder` that have a package.json. */
function packagesBelow(folder) {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== "node_modules" && !entry.name.startsWith("."))
    .flatMap(({ name }) => {
      const child = join(folder, name);
      try {
        return [...(existsSync(join(child, "package.json")) ? [child] : []), ...packagesBelow(child)];
      } catch (error) {
        // Such as a database's directory that a container created.
        if (error.code === "EACCES" || error.code === "EPERM") return [];
        throw error;
      }
    });
}

/** @param {Manifest} root */
function detectPackageManager({ folder, data }) {
  const declared = data.packageManager?.split("@")[0] ?? data.devEngines?.packageManager?.name;
  const found = Object.entries({ ...packageManagers, bun: { files: ["bun.lock", "bun.lockb"] } })
    .filter(([, { files }]) => files.some((file) => existsSync(join(folder, file))))
    .map(([name]) => name);
  const [name = "npm", ...others] = declared === undefined ? found : [declared];
  if (others.length === 0 && Object.hasOwn(packageManagers, name)) return name;
  const names = [name, ...others].join(" and ");
  throw new CommandError(`the project uses ${names}; choose npm, pnpm or yarn with --package-manager`);
}

/** Only for finding names and versions, which are ASCII. Other packages' files must not stop `add`. @param {string} file */
export function readIfExists(file) {
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

/** Returns undefined if the file is missing or damaged, which the package manager reports. @param {string} file */
export function readJson(file) {
  try {
    return JSON.parse(readIfExists(file).replace(/^\uFEFF/, ""));
  } catch {
    return undefined;
  }
}
