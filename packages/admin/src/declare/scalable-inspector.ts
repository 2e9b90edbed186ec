import type { CallOptions } from "@pulsewire/client";
import type { PulsarAdmin } from "../admin.ts";
import { parseAnyTopic } from "../paths.ts";
import { isDenied, unlessMissing } from "../requests.ts";
import type { ScalableSubscriptionType } from "../scalable-metadata.ts";
import { type Inspector, type Step, subscriptionCreated, topicCreated } from "./changes.ts";
import { ClassicInspector } from "./classic-inspector.ts";
import type { DeclaredTopic } from "./declarations.ts";

/**
 * Inspects a `topic://` topic. Its segments are left to the broker once it exists.
 *
 * @param isReadOnly skips the repair of subscriptions that the broker cannot show to be incomplete
 */
export function scalableInspector(
  admin: PulsarAdmin,
  declared: DeclaredTopic,
  call: CallOptions,
  isReadOnly = false,
): Inspector {
  const { scalableTopics, topics } = admin;
  const { topic, segments = 1, subscriptions } = declared;
  const classicName = parseAnyTopic(topic).toString();
  const classic = new ClassicInspector(admin, { ...declared, topic: classicName, kind: "persistent" }, call);
  return {
    async nextSteps(): Promise<Step[]> {
      if ((await unlessMissing(scalableTopics.getMetadata(topic, call))) === undefined) {
        // Until it is migrated, clients use the classic topic of this name.
        if (await unlessMissing(topics.getPartitionedTopicMetadata(classicName, call)).catch(unlessDenied)) {
          return await classic.nextSteps();
        }
        const apply = (): Promise<void> => scalableTopics.createScalableTopic(topic, segments, call);
        return [{ change: topicCreated(topic, segments, "segment"), apply }];
      }
      if (subscriptions.size === 0) return [];
      const found = new Map(Object.entries((await scalableTopics.getStats(topic, call)).subscriptions));
      const steps: Step[] = [];
      for (const [name, { type }] of subscriptions) {
        const stats = found.get(name);
        const create = (fallback: ScalableSubscriptionType = "STREAM"): Promise<void> =>
          scalableTopics.createSubscription(topic, name, type ?? fallback, call);
        if (stats === undefined || stats.uncoveredSegmentIds?.length) {
          steps.push({ change: subscriptionCreated(topic, name), apply: create });
        } else if (!isReadOnly && (stats.type !== "STREAM" || stats.consumers.length > 0)) {
          // A subscription that a consumer created looks the same, but a split would drop it.
          await create(stats.type).catch(unlessDenied);
        }
      }
      return steps;
    },
  };
}

function unlessDenied(error: unknown): undefined {
  if (!isDenied(error)) throw error;
}
