// The steps of `npm test`, in order.
import { otherVersions } from "./node-versions.mjs";

/**
 * @typedef {object} TestStep
 * @property {string} name for `--only`
 * @property {string} title
 * @property {string} [task] a turbo task, counted as one check
 * @property {string} [folder] without a task: where to run vitest
 * @property {readonly string[]} [args] arguments for vitest
 * @property {readonly string[]} [files] runs only these test files and folders
 * @property {boolean} [isQuick] leaves out the tests with the tag `slow`
 * @property {string} [node] the version of Node, by default the current one
 * @property {Readonly<Record<string, string>>} [env]
 */

const conformance = ["--config", "vitest.conformance.config.ts"];

/** @type {readonly TestStep[]} */
const checks = [
  { name: "build", title: "build", task: "build" },
  { name: "typecheck", title: "types", task: "typecheck" },
  { name: "lint", title: "format and lint", task: "lint" },
];

/** @type {TestStep} */
const unit = { name: "unit", title: "unit and compatibility tests", folder: "." };

/** @type {TestStep} */
const behaviours = {
  name: "behaviours",
  title: "behaviour suite on the embedded broker",
  folder: "packages/conformance",
  args: conformance,
  files: ["test/behaviours/", "test/model/"],
  env: { PULSEWIRE_BROKERS: "embedded", PULSEWIRE_PEERS: "0" },
};

/** These need only Node and npm. @type {readonly TestStep[]} */
export const quickSteps = [...checks, { ...unit, isQuick: true }, { ...behaviours, isQuick: true }];

/** Covers what differs between versions of Node. @type {readonly TestStep[]} */
const nodeSelection = [
  {
    ...unit,
    files: [
      // Built-in ZSTD, WebAssembly, worker threads, signals and the buffer pool
      "packages/protocol/test/compression/",
      "packages/protocol/test/checksum/",
      "packages/protocol/test/internal/any-signal.test.ts",
      "packages/client/test/compression/",
      "packages/broker/test/storage/entry-blocks.test.ts",
      // Async context
      "packages/client/test/consumer/listener.test.ts",
      "packages/client/test/opentelemetry/",
      "packages/client/test/worker.test.ts",
      "packages/nestjs/test/async-context.test.ts",
      // Closing an HTTP server
      "packages/express/test/shutdown/",
      // The commands, and `require` of ES modules such as NestJS 12
      "packages/broker/test/cli/command.test.ts",
      "packages/cli/test/command.test.ts",
      "packages/client/test/schema/loading-after-stat.test.ts",
      "tools/compatibility/test/api.test.ts",
    ],
  },
  {
    ...behaviours,
    files: [
      "test/behaviours/admin-client.test.ts",
      "test/behaviours/encryption.test.ts",
      "test/behaviours/nestjs/requests.test.ts",
      "test/behaviours/produce-consume.test.ts",
      "test/behaviours/websocket-client/producer.test.ts",
      "test/behaviours/websocket-client/security.test.ts",
      "test/behaviours/worker.test.ts",
    ],
  },
];

/** @type {readonly TestStep[]} */
const otherNodeSteps = otherVersions.flatMap((node) =>
  nodeSelection.map((step) => ({
    ...step,
    name: `${step.name}-node-${node.split(".")[0]}`,
    title: `${step.title}: a selection on Node ${node}`,
    isQuick: true,
    node,
  })),
);

/** @type {TestStep} */
const proxy = {
  name: "proxy",
  title: "a selection of the behaviour suite through the simulated Pulsar proxy, on both brokers",
  folder: "packages/conformance",
  args: conformance,
  files: [
    "test/behaviours/consumer-partitions.test.ts",
    "test/behaviours/consumer-pattern.test.ts",
    "test/behaviours/produce-consume.test.ts",
    "test/behaviours/reader.test.ts",
    "test/behaviours/recovery.test.ts",
    "test/behaviours/scalable-names.test.ts",
    "test/behaviours/schemas.test.ts",
    "test/behaviours/seek.test.ts",
    "test/behaviours/transactions.test.ts",
  ],
  env: { PULSEWIRE_PROXY: "1", PULSEWIRE_PEERS: "0" },
};

/** `conformance` includes `behaviours`. @type {readonly TestStep[]} */
const defaultVersionSteps = [
  ...checks,
  { name: "unused", title: "unused code", task: "lint:unused" },
  unit,
  ...otherNodeSteps,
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
  proxy,
];

const newerVersions = ["4.2.4", "5.0.1"];

/** Touches each client and integration. `test/scalable` runs on Pulsar 5 only. */
const selection = [
  "test/behaviours/admin-client.test.ts",
  "test/behaviours/declared-topics.test.ts",
  "test/behaviours/express.test.ts",
  "test/behaviours/least-privilege.test.ts",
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
  // The outage and security tests already use the launcher's restarts, clusters, TLS and tokens.
  ...defaultVersionSteps.map((step) =>
    step.name === "launcher" ? { ...step, files: ["test/real/parent-crash.test.ts"] } : step,
  ),
  ...newerVersions.map((version) => ({
    name: `pulsar-${version}`,
    title: `a selection of the behaviour suite on Apache Pulsar ${version}`,
    folder: "packages/conformance",
    args: conformance,
    files: selection,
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
