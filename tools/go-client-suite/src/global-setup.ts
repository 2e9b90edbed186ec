import { isStrict } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import type { TestProject } from "vitest/node";
import { prepareSuite, type SuiteProgram } from "./suite-program.ts";

export type SuiteState =
  { readonly kind: "ready"; readonly program: SuiteProgram } | { readonly kind: "missing"; readonly reason: string };

declare module "vitest" {
  interface ProvidedContext {
    readonly suite: SuiteState;
  }
}

/** The Go tests hard-code these ports. */
const PORT = 6650;
const WEB_SERVICE_PORT = 8080;

/**
 * Compiles the suite and starts the embedded broker. GO_CLIENT_SUITE_BROKER=running uses an existing broker instead,
 * such as Apache Pulsar.
 */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  let program: SuiteProgram;
  try {
    program = await prepareSuite((line) => process.stderr.write(`go-client-suite: ${line}\n`));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (isStrict()) throw new Error(`the Go client's suite cannot be built: ${reason}`, { cause: error });
    project.provide("suite", { kind: "missing", reason: reason.split("\n", 1)[0] ?? "" });
    return async () => undefined;
  }
  const broker = process.env["GO_CLIENT_SUITE_BROKER"] === "running" ? undefined : await startBroker();
  project.provide("suite", { kind: "ready", program });
  return async () => broker?.close();
}

async function startBroker(): Promise<EmbeddedBroker> {
  const broker = await EmbeddedBroker.start({
    port: PORT,
    webServicePort: WEB_SERVICE_PORT,
    config: { maxMessageSizeBytes: 1024 * 1024, backlogQuotaCheckIntervalMs: 5000 },
  });
  broker.createNamespace("public/default-2");
  return broker;
}
