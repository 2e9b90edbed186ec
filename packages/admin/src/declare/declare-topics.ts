// Changes topics until an inspection finds them as declared.

import { setTimeout as sleep } from "node:timers/promises";
import type { CallOptions } from "@pulsewire/client";
import type { PulsarAdmin } from "../admin.ts";
import { PulsarAdminError, type PulsarAdminErrorCode } from "../errors.ts";
import { invalidArgument } from "../paths.ts";
import { mapLimited } from "../requests.ts";
import type { DeclareTopicsOptions, Inspector, Step, TopicChange } from "./changes.ts";
import { ClassicInspector } from "./classic-inspector.ts";
import type { Declaration } from "./declarations.ts";
import { readDeclarations } from "./declarations.ts";
import { scalableInspector } from "./scalable-inspector.ts";

/** The pauses after a topic's failed attempts. */
const BACKOFF_MS = [50, 100, 200, 400, 800, 1600];
/** A new topic needs two rounds of changes. More than this means that they do not last. */
const MAX_ROUNDS = 8;

/**
 * Pulsar answers with these while another client makes the same change, or while it is busy. A server error is final,
 * because it can leave a new subscription at the wrong position, which no inspection would show.
 */
const TRANSIENT: readonly PulsarAdminErrorCode[] = [
  "CONFLICT",
  "PRECONDITION_FAILED",
  "SERVICE_NOT_READY",
  "TOO_MANY_REQUESTS",
];
/** The answer to growing a topic that another client has just grown further. */
const UNPROCESSABLE = 422;

export async function declareTopics(
  admin: PulsarAdmin,
  declarations: readonly Declaration[],
  call: CallOptions,
  onChange: DeclareTopicsOptions["onChange"] = () => {},
): Promise<TopicChange[]> {
  if (typeof onChange !== "function") throw invalidArgument("onChange", onChange, "a function");
  const declared = readDeclarations(declarations);
  const inspectors = (arePartitions: boolean): Inspector[] =>
    declared
      .filter(({ kind }) => (kind === "partition") === arePartitions)
      .map((one) =>
        one.kind === "scalable" ? scalableInspector(admin, one, call) : new ClassicInspector(admin, one, call),
      );
  const changes: TopicChange[] = [];
  for (const group of [inspectors(false), inspectors(true)]) {
    // Inspecting all topics first finds one of the wrong kind before anything is changed.
    const plans = await mapLimited(group, async (inspector) => ({
      inspector,
      steps: await retry(call, () => inspector.nextSteps()),
    }));
    const made = await mapLimited(plans, ({ inspector, steps }) => converge(inspector, steps, call, onChange));
    changes.push(...made.flat());
  }
  return changes;
}

async function converge(
  inspector: Inspector,
  first: readonly Step[],
  call: CallOptions,
  onChange: (change: TopicChange) => void,
): Promise<TopicChange[]> {
  const changes: TopicChange[] = [];
  let rounds = 0;
  await retry(call, async (attempt) => {
    let steps = attempt === 0 ? first : await inspector.nextSteps();
    for (; steps[0] !== undefined; steps = await inspector.nextSteps()) {
      for (const { change, apply } of steps) {
        await apply();
        changes.push(change);
        onChange(change);
      }
      if (++rounds > MAX_ROUNDS) {
        const reason = "the broker accepts the changes but does not show them; another client may be undoing them";
        throw new PulsarAdminError(`declaring ${steps[0].change.topic}`, 204, reason);
      }
    }
  });
  return changes;
}

async function retry<T>(call: CallOptions, work: (attempt: number) => Promise<T>): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await work(attempt);
    } catch (error) {
      const pauseMs = BACKOFF_MS[attempt];
      if (pauseMs === undefined || !isTransient(error)) throw error;
      // The jitter separates instances that failed together.
      await sleep(pauseMs * (0.5 + Math.random()), undefined, call).catch(() => call.signal?.throwIfAborted());
    }
  }
}

function isTransient(error: unknown): boolean {
  return error instanceof PulsarAdminError && (TRANSIENT.includes(error.code) || error.status === UNPROCESSABLE);
}
