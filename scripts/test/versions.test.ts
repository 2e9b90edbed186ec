import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { describeInstall, installedBuild } from "../add/build-record.mjs";
import { findProject } from "../add/project.mjs";
import { describeBuild } from "../build/tarballs.mjs";
import { publishedPackages } from "../lib/published-packages.mjs";

const repository = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(repository, path), "utf8");
const { version } = JSON.parse(read("package.json"));
const [first, second] = ["a".repeat(40), "b".repeat(40)];
let folder = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-versions-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it("gives every published package the same version", () => {
  expect(new Set(publishedPackages().map((each) => each.version))).toEqual(new Set([version]));
});

it("sets a new version in every published package and in the client", () => {
  const manifests = [
    "package.json",
    ...publishedPackages().map((each) => relative(repository, `${each.folder}/package.json`)),
  ];
  const files = [...manifests, "packages/client/src/util/client-version.ts"];
  for (const path of [...files, "scripts"]) cpSync(join(repository, path), join(folder, path), { recursive: true });
  const setVersion = (value: string) =>
    spawnSync(process.execPath, ["scripts/release/set-version.mjs", value], { cwd: folder });
  expect(setVersion("v9.8.7").status).toBe(1);
  expect(setVersion("9.8.7").status).toBe(0);
  for (const file of files)
    expect(readFileSync(join(folder, file), "utf8")).toBe(read(file).replace(`"${version}"`, '"9.8.7"'));
});

it("publishes only when someone starts the release workflow", () => {
  const [, triggers = ""] = /^on:\n((?: .*\n)+)/mu.exec(read(".github/workflows/release.yml")) ?? [];
  expect(triggers.match(/(?<=^ {2})\w+/gmu)).toEqual(["workflow_dispatch"]);
});

it("finds the commit in a clone and in an archive, but not in a parent folder's repository", () => {
  for (const file of ["package.json", ".gitattributes"]) cpSync(join(repository, file), join(folder, file));
  mkdirSync(join(folder, "scripts/build"), { recursive: true });
  // An archive of this repository has a commit in place of the placeholder.
  writeFileSync(join(folder, "scripts/build/archived-commit.txt"), "$Format:%H$\n");
  const settings = ["user.name=Test", "user.email=test@example.com", "commit.gpgsign=false", "maintenance.auto=false"];
  const git = (...args: string[]) =>
    execFileSync("git", [...settings.flatMap((setting) => ["-c", setting]), ...args], { cwd: folder });
  git("init", "--quiet");
  expect(describeBuild(folder)).toEqual({ version, commit: undefined });

  git("add", "--all");
  git("commit", "--quiet", "--message=First");
  const commit = git("rev-parse", "HEAD").toString().trim();
  expect(describeBuild(folder)).toEqual({ version, commit });

  execFileSync("tar", ["-x"], { cwd: folder, input: git("archive", "--prefix=archive/", "HEAD") });
  expect(describeBuild(join(folder, "archive"))).toEqual({ version, commit });

  git("checkout-index", "--all", "--prefix=copy/");
  expect(describeBuild(join(folder, "copy"))).toEqual({ version, commit: undefined });
});

describe("add", () => {
  const record = JSON.stringify({ version: "0.1.0", commit: first }, undefined, 2);

  it.each([
    ["its record", "protocol-0.1.0-0123456789.tgz", record, { version: "0.1.0", commit: first }],
    [
      "a record saved on Windows",
      "protocol-0.1.0-0123456789.tgz",
      `\uFEFF${record.replaceAll("\n", "\r\n")}`,
      { version: "0.1.0", commit: first },
    ],
    ["a damaged record", "protocol-0.1.0-0123456789.tgz", "<<<<<<< HEAD", { version: "0.1.0" }],
    ["a record of another version", "protocol-0.0.0-0123456789.tgz", record, { version: "0.0.0" }],
    ["a tarball from npm run pack", "pulsewire-protocol-0.1.0.tgz", "", { version: "0.1.0" }],
  ])("reads the installed build of a project with %s", async (_, tarball, text, expected) => {
    const dependencies = { "@pulsewire/protocol": `file:vendor/pulsewire/${tarball}` };
    writeFileSync(join(folder, "package.json"), JSON.stringify({ dependencies }));
    mkdirSync(join(folder, "vendor/pulsewire"), { recursive: true });
    writeFileSync(join(folder, "vendor/pulsewire/version.json"), text);
    expect(installedBuild(await findProject(folder, "npm"))).toEqual(expected);
  });

  it.each([
    [undefined, "The project has Pulsewire 0.10.0 (commit bbbbbbbb)."],
    [{ version: "0.10.0", commit: second }, "The project has Pulsewire 0.10.0 (commit bbbbbbbb)."],
    [{ version: "0.0.0" }, "Upgraded to Pulsewire 0.10.0 (commit bbbbbbbb) from 0.0.0 (commit unknown)."],
    [
      { version: "0.9.0", commit: first },
      "Upgraded to Pulsewire 0.10.0 (commit bbbbbbbb) from 0.9.0 (commit aaaaaaaa).",
    ],
    [
      { version: "1.0.0", commit: first },
      "Downgraded to Pulsewire 0.10.0 (commit bbbbbbbb) from 1.0.0 (commit aaaaaaaa).",
    ],
    [{ version: "0.10.0", commit: first }, "Pulsewire 0.10.0 (commit bbbbbbbb) replaces 0.10.0 (commit aaaaaaaa)."],
  ])("reports the change from %j", (previous, expected) => {
    expect(describeInstall(previous, { version: "0.10.0", commit: second }).split("\n")[0]).toBe(expected);
  });
});
