// Changes topics until an inspection finds them as declared.

import type { CallOptions } from "@pulsewire/client";
import type { PulsarAdmin } from "../admin.ts";
import { PulsarAdminError } from "../errors.ts";
import { invalidArgument } from "../paths.ts";
import { mapLimited, retryTransient } from "../requests.ts";
import type { WebService } from "../web-service.ts";
import { type DeclareTopicsOptions, type Inspector, KEY_ORDER_RISK, type Step, type TopicChange } from "./changes.ts";
import { ClassicInspector } from "./classic-inspector.ts";
import { type Declaration, type DeclaredTopic, readDeclarations } from "./declarations.ts";
import { scalableInspector } from "./scalable-inspector.ts";

/** A new topic needs two rounds of changes. More than this means that they do not last. */
const MAX_ROUNDS = 8;

export async function declareTopics(
  admin: PulsarAdmin,
  service: WebService,
  declarations: readonly Declaration[],
  call: CallOptions,
  onChange: DeclareTopicsOptions["onChange"] = () => {},
): Promise<TopicChange[]> {
  if (typeof onChange !== "function") throw invalidArgument("onChange", onChange, "a function");
  return await convergeTopics(admin, readDeclarations(declarations), call, (change) => {
    if (change.kind === "partitionsAdded") {
      service.warn(`${change.description}; ${KEY_ORDER_RISK}`, "PULSEWIRE_PARTITIONS_ADDED");
    }
    onChange(change);
  });
}

export async function convergeTopics(
  admin: PulsarAdmin,
  topics: readonly DeclaredTopic[],
  call: CallOptions,
  onChange: (change: TopicChange, declared: DeclaredTopic) => void,
): Promise<TopicChange[]> {
  const changes: TopicChange[] = [];
  for (const arePartitions of [false, true]) {
    const group = topics.filter(({ kind }) => (kind === "partition") === arePartitions);
    // Inspecting all topics first finds one of the wrong kind before anything is changed.
    const plans = await mapLimited(group, async (declared) => {
      const inspector =
        declared.kind === "scalable"
          ? scalableInspector(admin, declared, call)
          : new ClassicInspector(admin, declared, call);
      return { declared, inspector, steps: await retryTransient(call, () => inspector.nextSteps()) };
    });
    const made = await mapLimited(plans, ({ declared, inspector, steps }) =>
      converge(inspector, steps, call, (change) => onChange(change, declared)),
    );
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
  await retryTransient(call, async (attempt) => {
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
