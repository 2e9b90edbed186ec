// The steps of `npm test`, in order.

/**
 * @typedef {object} TestStep
 * @property {string} name for `--only`
 * @property {string} title
 * @property {string} [task] a turbo task, counted as one check
 * @property {string} [folder] without a task: where to run vitest
 * @property {readonly string[]} [args] arguments for vitest
 * @property {Readonly<Record<string, string>>} [env]
 */

const conformance = ["--config", "vitest.conformance.config.ts"];

/** @type {readonly TestStep[]} */
const commonSteps = [
  { name: "build", title: "build", task: "build" },
  { name: "typecheck", title: "types", task: "typecheck" },
  { name: "lint", title: "format and lint", task: "lint" },
  { name: "unused", title: "unused code", task: "lint:unused" },
  { name: "unit", title: "unit and compatibility tests", folder: "." },
];

/** These need only Node and npm. @type {readonly TestStep[]} */
export const quickSteps = [
  ...commonSteps,
  {
    name: "behaviours",
    title: "behaviour suite on the embedded broker",
    folder: "packages/conformance",
    args: [...conformance, "test/behaviours", "test/model"],
    env: { PULSEWIRE_BROKERS: "embedded", PULSEWIRE_PEERS: "0" },
  },
];

/** `conformance` includes `behaviours`. @type {readonly TestStep[]} */
const defaultVersionSteps = [
  ...commonSteps,
  { name: "packages", title: "package manifests and the API reference", task: "check:package" },
  { name: "outside", title: "installs from git and tarballs, bundlers and browsers", folder: "tools/package-check" },
  { name: "launcher", title: "the Apache Pulsar launcher", folder: "tools/apache-pulsar", args: conformance },
  {
    name: "docs",
    title: "every program in the docs, on both brokers",
    folder: "tools/readme-programs",
    args: conformance,
  },
  { name: "apps", title: "the sample apps in a browser", folder: "apps/start", args: conformance },
  { name: "go", title: "the Go client's own tests", folder: "tools/go-client-suite", args: conformance },
  {
    name: "conformance",
    title: "behaviour suite on both brokers, long outage tests, other vendors' clients",
    folder: "packages/conformance",
    args: conformance,
  },
];

const newerVersions = ["4.2.4", "5.0.1"];

/** Touches each client and integration. `test/scalable` runs on Pulsar 5 only. */
const selection = [
  "test/behaviours/admin-client.test.ts",
  "test/behaviours/express.test.ts",
  "test/behaviours/nestjs/requests.test.ts",
  "test/behaviours/produce-consume.test.ts",
  "test/behaviours/protocol/handshake.test.ts",
  "test/behaviours/websocket-client/consumer.test.ts",
  "test/scalable/",
];

/** @type {(version: string) => Readonly<Record<string, string>>} */
const versionEnv = (version) => ({ PULSEWIRE_PULSAR_VERSION: version, PULSEWIRE_BROKERS: "apache-pulsar" });

/** Everything on the default Pulsar version, and a selection on the others. @type {readonly TestStep[]} */
export const allSteps = [
  ...defaultVersionSteps,
  ...newerVersions.map((version) => ({
    name: `pulsar-${version}`,
    title: `a selection of the behaviour suite on Apache Pulsar ${version}`,
    folder: "packages/conformance",
    args: [...conformance, ...selection],
    env: versionEnv(version),
  })),
];

/** Repeats every step that uses Apache Pulsar for each version. @type {readonly TestStep[]} */
export const allVersionSteps = [
  ...defaultVersionSteps,
  ...newerVersions.flatMap((version) =>
    defaultVersionSteps
      .filter(({ name }) => ["launcher", "docs", "apps", "conformance"].includes(name))
      .map((step) => ({
        ...step,
        name: `${step.name}-${version}`,
        title: `${step.name} on Apache Pulsar ${version}`,
        env: versionEnv(version),
      })),
  ),
];
