// Changes topics until an inspection finds them as declared.

import { type CallOptions, InvalidConfigurationError } from "@pulsewire/client";
import { invalidOption } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import { PulsarAdminError } from "../errors.ts";
import { invalidArgument } from "../paths.ts";
import { mapLimited, retryTransient } from "../requests.ts";
import {
  type DeclareTopicsOptions,
  type Growth,
  type Inspector,
  KEY_ORDER_RISK,
  type Step,
  type TopicChange,
} from "./changes.ts";
import { ClassicInspector } from "./classic-inspector.ts";
import { type Declaration, type DeclaredTopic, readDeclarations, SUBJECT } from "./declarations.ts";
import { scalableInspector } from "./scalable-inspector.ts";

/** A new topic needs two rounds of changes. More than this means that they do not last. */
const MAX_ROUNDS = 8;

export async function declareTopics(
  admin: PulsarAdmin,
  declarations: readonly Declaration[],
  call: CallOptions,
  onChange: DeclareTopicsOptions["onChange"] = () => {},
): Promise<TopicChange[]> {
  if (typeof onChange !== "function") throw invalidArgument("onChange", onChange, "a function");
  const changes = await convergeTopics(admin, readDeclarations(declarations), new Set(), call, (change) => {
    if (change.kind !== "partitionsAdded") onChange(change);
  });
  return changes.filter((change) => change.kind !== "partitionsAdded");
}

/** @param growing the topics that may get more partitions */
export async function convergeTopics(
  admin: PulsarAdmin,
  topics: readonly DeclaredTopic[],
  growing: ReadonlySet<string>,
  call: CallOptions,
  onChange: (change: Step["change"], declared: DeclaredTopic) => void,
): Promise<Step["change"][]> {
  const changes: Step["change"][] = [];
  for (const arePartitions of [false, true]) {
    const group = topics.filter(({ kind }) => (kind === "partition") === arePartitions);
    // Inspecting all topics first finds one of the wrong kind before anything is changed.
    const plans = await mapLimited(group, async (declared) => {
      const unguarded =
        declared.kind === "scalable"
          ? scalableInspector(admin, declared, call)
          : new ClassicInspector(admin, declared, call);
      const inspector = growing.has(declared.topic) ? unguarded : refusingGrowth(unguarded);
      return { declared, inspector, steps: await retryTransient(call, () => inspector.nextSteps()) };
    });
    const made = await mapLimited(plans, ({ declared, inspector, steps }) =>
      converge(inspector, steps, call, (change) => onChange(change, declared)),
    );
    changes.push(...made.flat());
  }
  return changes;
}

/** Checks every round, because another client may create a missing topic with fewer partitions. */
function refusingGrowth(inspector: Inspector): Inspector {
  return {
    async nextSteps(): Promise<Step[]> {
      const steps = await inspector.nextSteps();
      for (const { change } of steps) if (change.kind === "partitionsAdded") throw growthError(change);
      return steps;
    },
  };
}

function growthError({ topic, from, to }: Growth): InvalidConfigurationError {
  const remedy = `then run "pulsewire topics add-partitions ${topic} --total ${to}"`;
  const expected = `at most ${from}, because ${topic} has that many; ${KEY_ORDER_RISK}, ${remedy}`;
  return new InvalidConfigurationError(SUBJECT, [invalidOption("partitions", to, expected)]);
}

async function converge(
  inspector: Inspector,
  first: readonly Step[],
  call: CallOptions,
  onChange: (change: Step["change"]) => void,
): Promise<Step["change"][]> {
  const changes: Step["change"][] = [];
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
