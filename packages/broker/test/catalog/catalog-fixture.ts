import type { TopicName } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { Catalog } from "../../src/catalog/catalog.ts";
import { TopicRegistry } from "../../src/catalog/topic-registry.ts";
import type { BrokerCore } from "../../src/core/broker-core.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import { ServerFailure } from "../../src/server-failure.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { MetadataStore } from "../../src/storage/storage.ts";
import type { Subscription } from "../../src/subscription/subscription.ts";
import type { Topic } from "../../src/topic/topic.ts";

/** A fake topic that records its calls. */
export interface RecordingTopic {
  readonly name: TopicName;
  readonly calls: string[];
  inactiveSinceMs: number | undefined;
  readonly subscriptions: Map<string, Subscription>;
  /** Throws on maintenance and on changed policies. */
  isBroken: boolean;
  isInUse: boolean;
  /** Completes a pending `unload`. */
  finishUnload: (() => void) | undefined;
}

export interface CatalogFixture {
  readonly core: BrokerCore;
  readonly opened: RecordingTopic[];
  nowMs: number;
}

/** Creates a real catalog and topic registry with fake dependencies. */
export function catalogFixture(
  config: Partial<BrokerConfig> = {},
  metadata: MetadataStore = new MemoryStorage().metadata,
): CatalogFixture {
  const opened: RecordingTopic[] = [];
  const open = (name: TopicName): Topic => {
    const noted: RecordingTopic = {
      name,
      calls: [],
      inactiveSinceMs: undefined,
      subscriptions: new Map(),
      isBroken: false,
      isInUse: false,
      finishUnload: undefined,
    };
    opened.push(noted);
    const note = (call: string): void => {
      noted.calls.push(call);
      if (noted.isBroken) throw new Error(`${call} fails`);
    };
    return Object.assign(noted, {
      isPersistent: name.isPersistent,
      onPoliciesChanged: () => note("onPoliciesChanged"),
      runMaintenance: () => note("runMaintenance"),
      createSubscription: (subscription: string, position: unknown) => {
        noted.calls.push(`subscribe ${subscription} ${String(position)}`);
      },
      unload: () => {
        noted.calls.push("unload");
        return new Promise<void>((resolve) => {
          noted.finishUnload = resolve;
        });
      },
      delete: (force: boolean) => {
        if (noted.isInUse && !force) throw new ServerFailure(0, "Topic has active producers/subscriptions", 412);
        noted.calls.push("delete");
      },
    }) as unknown as Topic;
  };
  const fixture = { opened, nowMs: 1_000_000 } as { -readonly [K in keyof CatalogFixture]: CatalogFixture[K] };
  const core = {
    config: { ...DEFAULT_BROKER_CONFIG, ...config },
    logger: silentLogger,
    clock: { now: () => fixture.nowMs },
    storage: { metadata },
    schemas: { latest: () => undefined },
  } as unknown as { -readonly [K in keyof BrokerCore]: BrokerCore[K] };
  core.topics = new TopicRegistry(core, open);
  core.catalog = new Catalog(core);
  fixture.core = core;
  return fixture;
}

/** Returns the failure that `call` throws. */
export function failureOf(call: () => unknown): { readonly status: number | undefined; readonly reason: string } {
  try {
    call();
  } catch (error) {
    if (error instanceof ServerFailure) return { status: error.httpStatus, reason: error.message };
    throw error;
  }
  throw new Error("nothing was thrown");
}
