import { join } from "node:path";
import { beforeAll, it } from "vitest";
import { expectWorkingInstall, useEmptyFolder } from "../../src/combined-package.ts";
import { createOutsideFolder } from "../../src/outside-folder.ts";
import { npm, pnpm, yarn } from "../../src/package-managers.ts";
import { documentedArguments } from "../../src/readme.ts";
import { snapshotWorkingTree } from "../../src/repository.ts";

const root = useEmptyFolder();
let url = "";

beforeAll(() => {
  url = snapshotWorkingTree(join(root, "repository"));
});

it.each([
  { name: "pnpm", run: pnpm },
  { name: "yarn", run: yarn },
])("installs from git with the documented $name command", async ({ name, run }) => {
  const project = createOutsideFolder({ "package.json": "{}" }, root);
  run(documentedArguments("docs/install.md", new RegExp(`^${name} add .*`, "mu"), url), project);
  await expectWorkingInstall(project);
});

it("installs from a lockfile with npm ci --omit=dev", async () => {
  const project = createOutsideFolder({ "package.json": "{}", ".npmrc": "allow-git=root\n" }, root);
  npm(["install", "--package-lock-only", url], project);
  npm(["ci", "--omit=dev"], project);
  await expectWorkingInstall(project);
});
