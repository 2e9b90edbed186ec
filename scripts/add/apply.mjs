// Writes the tarballs and manifests and installs them, or leaves the project as it was.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CommandError } from "../lib/command-error.mjs";
import { interruptedCode } from "../lib/run-command.mjs";
import { install, packageManagers } from "./package-manager.mjs";
import { ancestors, vendorPath } from "./project.mjs";

/**
 * @import { Dependency } from "./dependencies.mjs"
 * @import { Manifest } from "./manifest.mjs"
 * @import { Project } from "./project.mjs"
 */

/**
 * @param {Project} project
 * @param {ReadonlyMap<Manifest, readonly Dependency[]>} changes
 * @param {string} source the directory with the tarballs
 * @param {object} steps
 * @param {[string, string]} steps.record the file that names the version and the commit
 * @param {[string, string][]} steps.settings the package manager's own files to write before the install
 * @param {(() => [string, string][])[]} steps.corrections each returns files that need another install, if any
 */
export async function apply({ root, target, packageManager }, changes, source, { record, settings, corrections }) {
  const vendor = join(root.folder, vendorPath);
  const files = new Map([
    // Most .gitignore files of Node projects list *.tgz.
    [join(vendor, ".gitignore"), "!*.tgz\n"],
    // A rule such as `* text eol=lf` would corrupt the tarballs in a commit.
    [join(vendor, ".gitattributes"), "*.tgz binary\n"],
    record,
  ]);
  for (const { tarball } of [...changes.values()].flat())
    files.set(join(vendor, tarball.file), readFileSync(join(source, tarball.file)));
  const changed = [...changes.keys()].filter((manifest) => changes.get(manifest).length > 0);
  const manifests = () => changed.map((manifest) => [manifest.file, manifest.print()]);
  const stateFiles = packageManagers[packageManager].files.map((file) => join(root.folder, file));
  const modules = [...changes.keys()].map(({ folder }) => join(folder, "node_modules"));
  const created = [dirname(vendor), vendor, join(root.folder, ".yarn"), ...modules].filter((each) => !existsSync(each));
  const restore = snapshot([...files.keys(), ...changed.map(({ file }) => file), ...stateFiles], created);
  const installed = () => changes.get(target).map(({ key }) => installedAt(root.folder, target.folder, key));
  const before = installed();
  try {
    write([...files, ...manifests(), ...settings]);
    await install(packageManager, root.folder, "inherit");
    for (const correct of corrections) {
      const corrected = correct();
      if (corrected.length === 0) continue;
      write(corrected);
      await install(packageManager, root.folder, "inherit");
    }
    // Package managers may reformat package.json.
    write(manifests());
    const isPlugAndPlay = existsSync(join(root.folder, ".pnp.cjs"));
    if (!isPlugAndPlay && installed().includes(undefined))
      throw new CommandError(`${packageManager} did not install the packages for ${target.file}; check its settings`);
  } catch (error) {
    await restore();
    // A script that fails runs after node_modules has changed.
    if (String(installed()) !== String(before) && interruptedCode() === undefined) {
      await install(packageManager, root.folder, "capture").catch(() => {});
      await restore();
    }
    throw error instanceof CommandError ? new CommandError(`${error.message}. Nothing was added.`) : error;
  }
  for (const file of readdirSync(vendor)) {
    if (/-[0-9a-f]{10}\.tgz$/.test(file) && !files.has(join(vendor, file))) await rm(join(vendor, file));
  }
}

/** Returns a function that restores the files' current contents and removes `folders`. */
function snapshot(files, folders) {
  const contents = new Map(files.filter(existsSync).map((file) => [file, readFileSync(file)]));
  return async () => {
    for (const path of [...files, ...folders])
      if (!contents.has(path)) await rm(path, { recursive: true, force: true });
    write(contents);
  };
}

function write(files) {
  for (const [file, contents] of files) {
    if (existsSync(file) && readFileSync(file).equals(Buffer.from(contents))) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, contents);
  }
}

/** Returns when the package that `folder` would import was installed, or undefined if the project lacks it. */
function installedAt(root, folder, name) {
  const path = ancestors(folder)
    .filter((parent) => parent.startsWith(root))
    .map((parent) => join(parent, "node_modules", name))
    .find(existsSync);
  return path === undefined ? undefined : statSync(path).ctimeMs;
}
