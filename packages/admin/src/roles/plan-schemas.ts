// Goes through the steps of each producer and consumer, with requests that register nothing.
import { type CallOptions, PulsarError, type SchemaInfo } from "@pulsewire/client";
import {
  adapterOf,
  fromServerError,
  isSameSchema,
  parseWriterDefinition,
  registerSchema,
} from "@pulsewire/client/internal";
import { ServerError, schemaVersionFromBytes, schemaVersionToBytes, unpackKeyValueSchema } from "@pulsewire/protocol";
import { findIncompatibility, hasAvroDefinition, reasonOf } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import { PulsarAdminError } from "../errors.ts";
import { unlessMissing } from "../requests.ts";
import { schemaBodyOf, schemasPath } from "../schemas.ts";
import type { ClusterPlan } from "./cluster-change.ts";
import type { SchemaUse } from "./wanted.ts";

interface SchemaPlanOptions extends CallOptions {
  readonly checkSchema?: ((info: SchemaInfo) => Promise<void>) | undefined;
}

/** Registers each writer's schema. A reader's is only registered on a topic that would have none. */
export async function planSchemas(
  admin: PulsarAdmin,
  target: string,
  uses: readonly SchemaUse[],
  { signal, checkSchema }: SchemaPlanOptions,
): Promise<ClusterPlan> {
  const plan: ClusterPlan = { changes: [], problems: [] };
  const stored = (await unlessMissing(admin.schemas.getAllSchemas(target, { signal }))) ?? [];
  const versions = new PlannedVersions(admin, target, stored, { signal });
  const lookup = { schema: async (_: string, version?: Uint8Array) => versions.get(version) };
  const refused: SchemaInfo[] = [];
  for (const { role, info, isWriter } of uses) {
    if (refused.some((other) => isSameSchema(other, info))) continue;
    const registers = isWriter || versions.get() === undefined;
    // An untyped half of a pair takes the topic's.
    if (!isWriter && adapterOf(info)?.completeWith !== undefined) continue;
    const report = (reason: string): void => {
      refused.push(info);
      const text = `the broker would refuse the schema that ${role} ${isWriter ? "writes to" : "reads from"} ${target}`;
      plan.problems.push({ kind: "schema", target, text: `${text}: ${reason}` });
    };
    const declare = async (form: SchemaInfo): Promise<void> => {
      if (!registers) return await versions.checkReader(form);
      if (versions.has(form)) return;
      await versions.checkWriter(form);
      const reason = await checkSchema?.(form).catch(reasonOf);
      if (typeof reason === "string") return report(reason);
      versions.add(form);
      const { type, schemaData, properties } = form;
      plan.changes.push({ kind: "schema", target, schema: { type, schemaData, properties } });
    };
    await registerSchema(info, { topic: target, lookup }, declare, registers).catch((error: unknown) => {
      if (!PulsarError.isPulsarError(error) || error.code !== "INCOMPATIBLE_SCHEMA") throw error;
      report(error.message.replace(` (topic ${JSON.stringify(target)})`, ""));
    });
  }
  return plan;
}

/** A topic's stored versions, followed by those that the plan adds. The checks reject as a broker would. */
class PlannedVersions {
  readonly #admin: PulsarAdmin;
  readonly #topic: string;
  readonly #stored: readonly SchemaInfo[];
  readonly #all: SchemaInfo[];
  readonly #call: CallOptions;

  constructor(admin: PulsarAdmin, topic: string, stored: readonly SchemaInfo[], call: CallOptions) {
    this.#admin = admin;
    this.#topic = topic;
    this.#stored = stored;
    this.#all = [...stored];
    this.#call = call;
  }

  get(version?: Uint8Array): { readonly info: SchemaInfo; readonly version: Uint8Array } | undefined {
    const index = version === undefined ? this.#all.length - 1 : Number(schemaVersionFromBytes(version));
    const info = this.#all[index];
    return info && { info, version: schemaVersionToBytes(BigInt(index)) };
  }

  has(form: SchemaInfo): boolean {
    return this.#all.some((known) => isSameSchema(known, form));
  }

  add(form: SchemaInfo): void {
    this.#all.push(form);
  }

  async checkWriter(form: SchemaInfo): Promise<void> {
    if (this.#stored.length > 0) await this.#askBroker(form);
    // The broker cannot compare with a version that it does not have yet.
    const planned = this.#all.slice(this.#stored.length).at(-1);
    if (planned === undefined) return;
    const strategy = await this.#strategy();
    if (!strategy.startsWith("FORWARD")) this.#requireReadable(planned, form, strategy);
    if (!strategy.startsWith("BACKWARD")) this.#requireReadable(form, planned, strategy);
  }

  /** Under most strategies, a consumer only has to read the latest version. The broker's route would check more. */
  async checkReader(form: SchemaInfo): Promise<void> {
    const latest = this.#all.at(-1);
    if (latest === undefined || isSameSchema(latest, form)) return;
    const strategy = await this.#strategy();
    if (["BACKWARD_TRANSITIVE", "FULL_TRANSITIVE"].includes(strategy)) await this.checkWriter(form);
    else if (strategy !== "ALWAYS_COMPATIBLE") this.#requireReadable(latest, form, "BACKWARD");
  }

  /** A namespace that does not exist yet will have Pulsar's default. */
  async #strategy(): Promise<string> {
    const [known] = [...this.#stored.slice(-1), ...this.#all];
    return (known && (await this.#askBroker(known).catch(() => undefined))) ?? "FULL";
  }

  /** Returns the topic's strategy. */
  async #askBroker(form: SchemaInfo): Promise<string> {
    const request = { ...this.#call, body: schemaBodyOf(form) };
    try {
      const path = `${schemasPath(this.#topic)}/compatibility`;
      const answer = await this.#admin.request<{ schemaCompatibilityStrategy: string }>("POST", path, request);
      return answer.schemaCompatibilityStrategy;
    } catch (error) {
      if (!(error instanceof PulsarAdminError) || ![409, 422, 500].includes(error.status)) throw error;
      // Apache Pulsar reports a refusal as an unexpected error, with a stack trace.
      throw this.#refusal(/\nMessage: (.*?)\n\nStacktrace:/s.exec(error.reason)?.[1] ?? error.reason);
    }
  }

  /** Uses the broker's words, from which the client learns which other forms to try. */
  #requireReadable(writer: SchemaInfo, reader: SchemaInfo, strategy: string): void {
    if (strategy === "ALWAYS_COMPATIBLE") return;
    if (writer.type !== reader.type) throw this.#refusal(`the schema type is ${reader.type}, not ${writer.type}`);
    if (writer.type === "KEY_VALUE") {
      const [written, read] = [unpackKeyValueSchema(writer), unpackKeyValueSchema(reader)];
      for (const half of ["key", "value"] as const) this.#requireReadable(written[half], read[half], strategy);
    }
    if (!hasAvroDefinition(writer) || isReadable(writer, reader)) return;
    const [written, read] = [writer, reader].map(({ schemaData }) => Buffer.from(schemaData).toString());
    throw this.#refusal(
      `Failed with strategy ${strategy}: Unable to read schema: \n${written}\nusing schema:\n${read}`,
    );
  }

  #refusal(text: string): PulsarError {
    return fromServerError(ServerError.IncompatibleSchema, text, { topic: this.#topic });
  }
}

/** A definition that is not Avro is left to the broker. */
function isReadable(writer: SchemaInfo, reader: SchemaInfo): boolean {
  try {
    return findIncompatibility(parseWriterDefinition(writer), parseWriterDefinition(reader)) === undefined;
  } catch {
    return true;
  }
}
