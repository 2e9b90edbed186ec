// `npx <git URL> add client --dev broker` copies prebuilt scoped packages into a project and installs them.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { CommandError } from "../lib/command-error.mjs";
import { interruptedCode } from "../lib/run-command.mjs";
import { apply } from "./apply.mjs";
import { buildRecord, describeInstall, installedBuild } from "./build-record.mjs";
import { officialClient, updateDependencies } from "./dependencies.mjs";
import { sections } from "./manifest.mjs";
import { prepareNestLimit } from "./nest-version.mjs";
import { remainingUsers, withoutNestedCopies } from "./official-client.mjs";
import { checkOverrides, updateOverride } from "./overrides.mjs";
import { packageManagers } from "./package-manager.mjs";
import { unsupportedPeers } from "./peer-versions.mjs";
import { findProject, membersThatList, vendorPath } from "./project.mjs";

const source = fileURLToPath(new URL("../../dist/tarballs", import.meta.url));
/** @type {import("../build/tarballs.mjs").Tarball[]} */
const tarballs = JSON.parse(readFileSync(join(source, "index.json"), "utf8"));
/** @type {import("./build-record.mjs").Build} */
const build = JSON.parse(readFileSync(join(source, "version.json"), "utf8"));
const names = tarballs.map(({ shortNames }) => shortNames[0]).join(", ");

const usage = `Usage: npx <git URL> add [packages] [--dev packages]

Copies prebuilt @pulsewire packages to ${vendorPath} and installs them.
Also upgrades the ones that the project already has, and records the version and
the commit in ${vendorPath}/version.json.

Packages: ${names}

  -D, --dev                 the packages after this flag are dev dependencies; as the last argument, all are
  --replace-pulsar-client   install @pulsewire/pulsar-client under the name ${officialClient}, also for
                            workspace members and libraries
  --package-manager <name>  npm, pnpm or yarn (default: the project's, or npm)

In a monorepo, ${vendorPath} is at the root. If the install fails, the project
stays as it was. The command names a peer dependency whose version is unsupported.
npm then refuses the install, while pnpm and Yarn complete it.

"add nestjs" installs a missing @nestjs/microservices in a version no newer than
your @nestjs/core, whose private files it imports. If that writes a range such as
">=11.0.0 <=11.2.1", raise the upper limit when you upgrade NestJS.

After --replace-pulsar-client:
  - If a workspace has a library with ${officialClient} as a peer, npm 10 and 11 can
    fail with ERESOLVE in "npm install <library>" or "npm update". Use npm 12.
  - If you install one member with "yarn workspaces focus", also run add in that
    member. Otherwise its libraries cannot find @pulsewire/client.
  - "pnpm deploy" leaves a broken link. Use "pnpm install --prod --filter <member>".
  - pnpm and Yarn may warn that the version is outside a library's peer range. The
    library still loads it.

If you install the git URL as a dependency instead:
  - Ignore npm's warning about allowScripts. The package has already been built.
  - With pnpm 10, append #<full commit hash> to both URLs. It downloads pnpm 12 for
    the build, which fails if your registry mirror serves no package signatures.
  - Give @nestjs/microservices the major version of your other NestJS packages.`;

/** Returns the exit code. @param {string[]} args */
export async function main(args) {
  try {
    const { help, packageManager, chosen } = parse(args);
    if (help) console.log(usage);
    else await add(await findProject(process.cwd(), packageManager), chosen);
    return 0;
  } catch (error) {
    // Errors with a code come from parseArgs and the file system.
    const isExpected = error instanceof CommandError || error.code !== undefined;
    console.error(`pulsewire add: ${isExpected ? error.message : error.stack}`);
    return interruptedCode() ?? 1;
  }
}

function parse(args) {
  const options = {
    dev: { type: "boolean", short: "D" },
    "save-dev": { type: "boolean" },
    "replace-pulsar-client": { type: "boolean" },
    "package-manager": { type: "string" },
    help: { type: "boolean", short: "h" },
  };
  const { values, tokens } = parseArgs({ args, options, allowPositionals: true, tokens: true });
  const packageManager = values["package-manager"];
  if (packageManager !== undefined && !Object.hasOwn(packageManagers, packageManager))
    throw new CommandError(`--package-manager must be npm, pnpm or yarn, was "${String(packageManager)}"`);
  const packages = tokens.filter(({ kind, name }) => kind === "positional" || name === "replace-pulsar-client");
  const dev = tokens.find(({ name }) => name === "dev" || name === "save-dev")?.index;
  const isAllDev = packages.every(({ index }) => index < dev);
  const chosen = packages.map(({ kind, value = officialClient, index }) => {
    const tarball = tarballs.find(({ name, shortNames }) => name === value || shortNames.includes(value));
    if (tarball === undefined) throw new CommandError(`unknown package "${value}"; expected one of ${names}`);
    const section = isAllDev || index > dev ? "devDependencies" : "dependencies";
    return { key: kind === "positional" ? tarball.name : officialClient, tarball, section };
  });
  return { help: values.help, packageManager, chosen };
}

/** Returns the packages to add to each manifest. `replacement` also goes wherever the official client is listed. */
async function distribute(project, chosen, replacement) {
  const { root, target, manifests } = project;
  const additions = new Map(manifests.map((manifest) => [manifest, []]));
  if (replacement !== undefined) {
    // npm's override refers to the root's entry, and a library's copy of the drop-in finds the client there.
    additions.set(root, [replacement]);
    for (const member of await membersThatList(project, officialClient)) {
      const section = sections.find((each) => member.data[each]?.[officialClient] !== undefined);
      additions.set(member, [{ ...replacement, section }]);
    }
  }
  return additions.set(target, chosen);
}

async function add(project, chosen) {
  const { root, target } = project;
  const replacement = chosen.find(({ key }) => key === officialClient);
  const previous = installedBuild(project);
  const limitNest = prepareNestLimit(project);
  const changes = new Map();
  for (const [manifest, additions] of await distribute(project, chosen, replacement))
    changes.set(manifest, updateDependencies(manifest, root, tarballs, additions));
  const dependencies = [...changes.values()].flat();
  if (dependencies.length === 0) throw new CommandError(`name at least one package: ${names}`);
  checkOverrides(project, dependencies);
  const dropIn = dependencies.find(({ key }) => key === officialClient)?.tarball;
  const overrides = dropIn === undefined ? [] : await updateOverride(project, dropIn, replacement !== undefined);
  const unlock = () => (replacement === undefined ? [] : withoutNestedCopies(project));
  const settings = [...overrides, ...unlock()];
  const record = buildRecord(project, build);
  // Without a lockfile, npm takes the nested copies from node_modules.
  const corrections = [limitNest, unlock];
  await apply(project, changes, source, { record, settings, corrections }).catch((error) => {
    const problems = unsupportedPeers(root, changes);
    if (problems.length === 0 || !(error instanceof CommandError) || interruptedCode() !== undefined) throw error;
    throw new CommandError([error.message, ...problems, "Install supported versions, and run this again."].join("\n"));
  });

  const vendor = relative(process.cwd(), join(root.folder, vendorPath));
  const installed = [...new Set(dependencies.map(({ key }) => key))].sort((a, b) => a.localeCompare(b, "en"));
  console.log(`\nInstalled ${installed.join(", ")}.`);
  console.log(describeInstall(previous, build));
  const others = overrides.map(([file]) => `, ${basename(file)}`).join("");
  console.log(`Commit ${vendor} with package.json${others} and the lockfile.`);
  const remaining = replacement === undefined ? [] : remainingUsers(project);
  for (const problem of remaining) console.error(`Warning: ${problem}`);
  for (const problem of unsupportedPeers(root, changes)) console.error(`Warning: ${problem}`);
  if (target.data.dependencies?.pulsewire ?? target.data.devDependencies?.pulsewire)
    console.error('Warning: remove the dependency "pulsewire" and import the scoped names, or each class loads twice.');
  if (spawnSync("git", ["check-ignore", "--quiet", join(vendor, dependencies[0].tarball.file)]).status === 0)
    console.error(
      `Warning: git ignores ${vendor}. Add it with \`git add --force\`, or other checkouts cannot install.`,
    );
}
