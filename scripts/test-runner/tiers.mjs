// The steps of `npm test`. `vitest.config.ts` defines the projects and tags.
import { otherVersions } from "./node-versions.mjs";

/**
 * @typedef {object} TestStep
 * @property {string} name for `--only`
 * @property {string} [task] a turbo task, counted as one check
 * @property {readonly string[]} [projects] without a task: the Vitest projects to run
 * @property {readonly string[]} [tags] a test must match each of these: `a`, `!a` or `a || b`
 * @property {string} [fileTag] loads only the files with this `@module-tag`, and those in `paths`
 * @property {readonly string[]} [paths] loads only the files whose path contains one of these
 * @property {boolean} [isInBackground] for a step that waits a lot: the tasks that follow it run meanwhile
 * @property {boolean} [mayRepeat] see `results.mjs`
 * @property {string} [node] the version of Node, by default the current one
 * @property {Readonly<Record<string, string>>} [env]
 */

const build = { name: "build", task: "build" };
const lint = { name: "lint", task: "lint" };
const unit = { name: "unit", projects: ["unit-*"], tags: ["!long"] };
const embedded = { name: "embedded", projects: ["embedded"], tags: ["!long"] };
const quick = { name: "tests", projects: ["unit-*", "embedded"], fileTag: "quick", tags: ["!long"] };
const shortOnPulsar = ["apache-pulsar", "!long", "!long-on-pulsar"];
const longOnPulsar = ["apache-pulsar", "long || long-on-pulsar"];
const allPeers = { PULSEWIRE_PEERS: "all" };
/** Brokers that start and restart beside these tests would starve the shared one. */
const fewAtOnce = { VITEST_MAX_WORKERS: "3", PULSEWIRE_MAX_CONCURRENCY: "6" };
const launcher = { name: "launcher", projects: ["launcher"] };

/** @type {(version: string, env?: TestStep["env"]) => Omit<TestStep, "name">} */
const onPulsar = (version, env) => ({
  projects: ["pulsar"],
  fileTag: "each-pulsar",
  paths: ["test/scalable/"],
  env: { ...env, PULSEWIRE_PULSAR_VERSION: version },
});

const [oldestNode, ...otherNodes] = otherVersions.map((node) => ({
  ...quick,
  name: `node-${node.split(".")[0]}`,
  node,
}));

/** The part of the local tier that `npm test` runs without a flag. @type {readonly TestStep[]} */
export const quickSteps = [build, { ...lint, task: "lint:quick" }, quick];

/** @type {Readonly<Record<"local" | "pulsar" | "long", readonly TestStep[]>>} */
export const tiers = {
  local: [
    build,
    { name: "docs", projects: ["docs"], tags: ["!apache-pulsar", "!long"], isInBackground: true },
    { name: "typecheck", task: "typecheck" },
    lint,
    { name: "unused", task: "lint:unused" },
    { name: "packages", task: "check:package" },
    unit,
    embedded,
    oldestNode,
  ],
  pulsar: [
    { name: "pulsar-4", projects: ["pulsar"], tags: shortOnPulsar, env: { PULSEWIRE_PEERS: "java" }, mayRepeat: true },
    { name: "pulsar-5", ...onPulsar("5.0"), tags: shortOnPulsar, mayRepeat: true },
  ],
  long: [
    { ...unit, name: "long-unit", tags: ["long"] },
    { ...embedded, name: "long-embedded", tags: ["long"], env: allPeers },
    { name: "long-pulsar-4", projects: ["pulsar"], tags: longOnPulsar, env: { ...allPeers, ...fewAtOnce } },
    { name: "long-pulsar-5", ...onPulsar("5.0", fewAtOnce), tags: longOnPulsar },
    { name: "long-pulsar-4.2", ...onPulsar("4.2", fewAtOnce) },
    { name: "proxy", projects: ["embedded", "pulsar"], fileTag: "proxy", env: { PULSEWIRE_PROXY: "1" } },
    { name: "planted-faults", projects: ["planted-faults"] },
    { name: "long-docs", projects: ["docs"], tags: ["long"] },
    { name: "docs-on-pulsar", projects: ["docs"], tags: ["apache-pulsar"] },
    ...["tutorial", "apps", "deploy", "installs", "browser", "go"].map((name) => ({ name, projects: [name] })),
    // The outage and security tests already use the launcher's restarts, clusters, TLS and tokens.
    { ...launcher, paths: ["parent-crash"] },
    ...otherNodes,
  ],
};

/** `--all-versions` adds everything that uses Apache Pulsar, on each newer version. @type {readonly TestStep[]} */
export const versionSteps = [
  { ...launcher, name: "launcher-4.0" },
  ...["4.2", "5.0"].flatMap((version) =>
    ["launcher", "docs", "apps", "deploy", "pulsar"].map((project) => ({
      name: `${project}-${version}`,
      projects: [project],
      env: { ...allPeers, ...(project === "pulsar" && fewAtOnce), PULSEWIRE_PULSAR_VERSION: version },
    })),
  ),
];

/** The other projects run copies of the packages, or run them in other programs than Node. */
const coveredProjects = ["unit-*", "embedded", "pulsar", "docs", "apps", "deploy"];

/** @type {(step: TestStep) => boolean} */
export const isCovered = ({ projects = [] }) => projects.some((name) => coveredProjects.includes(name));
