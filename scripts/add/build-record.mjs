// Records which version and commit of Pulsewire a project has, and reports how an install changes them.
import { join } from "node:path";
import { listed } from "./manifest.mjs";
import { readJson, vendorPath } from "./project.mjs";

/** @import { Project } from "./project.mjs" */

/**
 * @typedef {object} Build
 * @property {string} version
 * @property {string} [commit] unknown for version 0.0.0, and for source that did not come from git
 */

/** Matches the version in the name of a tarball from `add` or from `npm run pack`. */
const TARBALL_VERSION = /-(\d+\.\d+\.\d+)(?:-[0-9a-f]{10})?\.tgz$/;

/** @param {Project} project */
const recordFile = ({ root }) => join(root.folder, vendorPath, "version.json");

/**
 * Returns the path and the contents of the project's record.
 * @type {(project: Project, build: Build) => [string, string]}
 */
export function buildRecord(project, build) {
  return [recordFile(project), `${JSON.stringify(build, undefined, 2)}\n`];
}

/**
 * Returns the build that the project's manifests list, or undefined if they list none.
 * @type {(project: Project) => Build | undefined}
 */
export function installedBuild(project) {
  // Every package needs the protocol, so every project lists it.
  const version = project.manifests
    .map(({ data }) => TARBALL_VERSION.exec(listed(data)["@pulsewire/protocol"])?.[1])
    .find((each) => each !== undefined);
  if (version === undefined) return undefined;
  const record = readJson(recordFile(project));
  // A rollback to 0.0.0 leaves the newer version's record behind.
  const isCurrent = record?.version === version && /^[0-9a-f]+$/.test(record.commit);
  return { version, commit: isCurrent ? String(record.commit) : undefined };
}

/** @type {(previous: Build | undefined, build: Build) => string} */
export function describeInstall(previous, build) {
  const current = `Pulsewire ${nameOf(build)}`;
  if (previous === undefined || nameOf(previous) === nameOf(build)) return `The project has ${current}.`;
  const order = previous.version.localeCompare(build.version, "en", { numeric: true });
  if (order > 0) return `Downgraded to ${current} from ${nameOf(previous)}.`;
  // Two commits of one version have no known order.
  const change =
    order < 0 ? `Upgraded to ${current} from ${nameOf(previous)}.` : `${current} replaces ${nameOf(previous)}.`;
  return `${change}\nBefore you deploy, read the upgrade steps in CHANGELOG.md in Pulsewire's repository.`;
}

/** @param {Build} build */
function nameOf({ version, commit }) {
  return `${version} (commit ${commit?.slice(0, 8) ?? "unknown"})`;
}
