// Deploys two versions of a definition on one topic, and compares the result with what their validators do.
import { isDeepStrictEqual } from "node:util";
import type { PulsarAdmin } from "@pulsewire/admin";
import { type Consumer, IncompatibleSchemaError, type Producer, type PulsarClient } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { receive } from "../suite/receiving.ts";
import { CHANGED_NAMES } from "./changes.ts";
import {
  areNullish,
  areUntyped,
  checkedConflicts,
  hasSharedEnvelope,
  hiddenByRelease,
  isAbsorbed,
  isUndescribed,
} from "./exceptions.ts";
import { type RecordedChange, ROLES, type Role } from "./last-release.ts";
import { comparable, type Reading, reading } from "./oracle.ts";
import { show, type Version, validatorOf } from "./validators.ts";

interface Instance<Refusal = never> {
  readonly consumer: Consumer<unknown> | Refusal;
  readonly producer: Producer<unknown> | Refusal;
}

/** With a `definition`, an instance declares exactly that. */
type Release = Version & { readonly definition?: string | undefined };

/** Each check throws an error that says which promise is broken. */
export class Deploy {
  readonly #client: PulsarClient;
  readonly #admin: PulsarAdmin;
  readonly #topic: string;
  readonly #open: (Consumer<unknown> | Producer<unknown>)[] = [];

  constructor(client: PulsarClient, admin: PulsarAdmin, topic: string) {
    this.#client = client;
    this.#admin = admin;
    this.#topic = topic;
  }

  /** With a `definition`, the first version stands for an instance of the last release. */
  async checkChange({ change, started, definition }: RecordedChange): Promise<void> {
    const [first, second] = [{ ...change[0], definition }, change[1]];
    const [forward, backward] = [reading(first, second), reading(second, first)];
    const conflicts = { consumer: forward.rejected, producer: [...forward.rejected, ...backward.rejected] };
    const isCompatible = conflicts.producer.length === 0 && !isAbsorbed(change);
    const hidden = definition === undefined ? [] : hiddenByRelease(first);

    const older = running(await this.#start(first), "on a new topic");
    const newer = await this.#start(second);
    for (const role of ROLES) {
      const result = newer[role];
      if (result instanceof Error) {
        const isCorrection = conflicts[role].length > 0 && hasSharedEnvelope(second);
        if (started.includes(role) && !isCorrection)
          throw new Error(`refused a ${role} that the last release accepted: ${result.message}`);
        if (blames(result, hidden)) continue;
        if (isCompatible) throw new Error(`refused a compatible ${role}: ${result.message}`);
        checkNamesField(result, conflicts.producer);
      } else if (conflicts[role].length > 0 && !started.includes(role) && !change.some(isUndescribed)) {
        checkMayStart(role, first, second);
      }
    }

    if (!isCompatible || newer.producer instanceof Error) {
      if (newer.producer instanceof Error) running(await this.#start(first), "after the second version was refused");
      return;
    }
    await checkExchange(older, running(newer, "although its producer started"), forward, backward);
    await this.#checkRestarts(first, second);
  }

  /** Starts the last release on a topic that the current code registered with the same validator. */
  async checkRollback({ change: [version], definition }: RecordedChange): Promise<void> {
    const released = { ...version, definition };
    running(await this.#start(version), "on a new topic");
    running(await this.#start(released), "of the last release");
    await this.#checkRestarts(version, released);
  }

  /** Starts the current code on a topic that the last release registered with the same validator. */
  async checkUpgrade(recorded: RecordedChange): Promise<void> {
    const [version] = recorded.change;
    await this.checkChange({ ...recorded, change: [version, version], started: ROLES });
  }

  async close(): Promise<void> {
    await Promise.all(this.#open.splice(0).map((each) => each.close()));
  }

  async #checkRestarts(first: Release, second: Release): Promise<void> {
    const restart = async (): Promise<number> => {
      await this.close();
      running(await this.#start(first), "when the first version restarted");
      running(await this.#start(second), "when the second version restarted");
      return (await this.#admin.schemas.getAllSchemas(this.#topic)).length;
    };
    const [before, after] = [await restart(), await restart()];
    if (after > before) throw new Error(`restarts keep adding schema versions: ${before}, then ${after}`);
  }

  /** The consumer starts first, so that it cannot rely on a schema that its producer registered. */
  async #start(version: Release): Promise<Instance<Error>> {
    const topic = defineTopic({
      name: this.#topic,
      validator: validatorOf(version),
      avroDefinition: version.definition,
    });
    const consumer = await this.#client.subscribe({ topic, subscription: `s-${this.#open.length}` }).catch(refusal);
    if (!(consumer instanceof Error)) this.#open.push(consumer);
    const producer = await this.#client.createProducer({ topic }).catch(refusal);
    if (!(producer instanceof Error)) this.#open.push(producer);
    return { consumer, producer };
  }
}

function refusal(error: unknown): Error {
  if (error instanceof IncompatibleSchemaError) return error;
  throw error;
}

function running({ consumer, producer }: Instance<Error>, when: string): Instance {
  if (consumer instanceof Error) throw new Error(`refused a consumer ${when}: ${consumer.message}`);
  if (producer instanceof Error) throw new Error(`refused a producer ${when}: ${producer.message}`);
  return { consumer, producer };
}

function blames({ message }: Error, names: readonly string[]): boolean {
  return names.some((name) => new RegExp(`field "([^"]*\\.)?${name}"`).test(message));
}

function checkMayStart(role: Role, first: Release, second: Version): void {
  const { definition } = first;
  const conflict = [
    ...checkedConflicts(first, second).filter(
      ({ written, fields }) => !(definition && areNullish(first, written, fields)),
    ),
    ...(role === "producer" ? checkedConflicts(second, first) : []),
  ].find(({ fields }) => !(definition && areUntyped(first, definition, fields)));
  if (conflict !== undefined)
    throw new Error(`accepted an incompatible ${role}: one version rejects ${show(conflict.written)}`);
}

/** Two libraries can also disagree about a field that did not change. */
function checkNamesField({ message }: Error, conflicts: Reading["rejected"]): void {
  const names = [...CHANGED_NAMES, ...conflicts.flatMap(({ fields }) => fields)];
  // A message that quotes a whole Avro definition contains every name.
  if (message.includes('"fields"') || !message.split(/\W+/).some((word) => names.includes(word)))
    throw new Error(`the refusal does not name the field: ${message}`);
}

async function checkExchange(older: Instance, newer: Instance, forward: Reading, backward: Reading): Promise<void> {
  for (const [from, to, { accepted }] of [
    [older, newer, forward],
    [newer, older, backward],
  ] as const) {
    await Promise.all(accepted.map(({ written }) => from.producer.send({ value: structuredClone(written) })));
    await receive(from.consumer, accepted.length);
    const messages = await receive(to.consumer, accepted.length);
    for (const [index, { written, read }] of accepted.entries()) {
      const value = messages[index]?.value;
      if (!isDeepStrictEqual(comparable(value), comparable(read)))
        throw new Error(`a value changed: ${show(written)} arrived as ${show(value)} instead of ${show(read)}`);
    }
  }
}
