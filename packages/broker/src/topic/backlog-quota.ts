import { ServerError } from "@pulsewire/protocol";
import type { BacklogQuota, BacklogQuotaType, Policies } from "../catalog/policies.ts";
import { ServerFailure } from "../server-failure.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { bytesAfter } from "./retention.ts";

export interface QuotaTopic {
  readonly ledger: ManagedLedger;
  readonly policies: Policies;
  readonly subscriptions: ReadonlyMap<string, Subscription>;
  disconnectProducers(): void;
}

const TYPES: readonly BacklogQuotaType[] = ["destination_storage", "message_age"];
/** As in Pulsar, eviction shrinks the backlog to this fraction of the limit. */
const EVICTION_TARGET = 0.9;
const EXCEPTION = "org.apache.pulsar.broker.service.BrokerServiceException$TopicBacklogQuotaExceededException";

/** Enforces a topic's backlog quotas. */
export class BacklogQuotas {
  readonly #topic: QuotaTopic;

  constructor(topic: QuotaTopic) {
    this.#topic = topic;
  }

  /** -1 if unlimited. */
  get limitBytes(): number {
    return this.#quota("destination_storage")?.limitSize ?? -1;
  }

  /** -1 if unlimited. */
  get limitSeconds(): number {
    return this.#quota("message_age")?.limitTime ?? -1;
  }

  /** Bytes that the slowest durable subscription has not acknowledged. */
  backlogBytes(): number {
    const slowest = this.#slowest();
    return slowest === undefined ? 0 : bytesAfter(this.#topic.ledger, slowest.markDeletePosition);
  }

  /** Returns the publish time and subscription of the oldest unacknowledged message, if any. */
  oldestBacklog(): { readonly publishTimeMs: number; readonly subscription: string } | undefined {
    const slowest = this.#slowest();
    if (slowest === undefined) return undefined;
    const { ledger } = this.#topic;
    const entry = ledger.readFrom(ledger.next(slowest.markDeletePosition));
    return entry && { publishTimeMs: Number(entry.metadata.publishTime), subscription: slowest.name };
  }

  /**
   * @throws ServerFailure ProducerBlockedQuotaExceededError or ...Exception, depending on the exceeded quota's policy
   */
  checkNewProducer(nowMs: number): void {
    for (const type of TYPES) {
      const quota = this.#quota(type);
      if (quota === undefined || quota.policy === "consumer_backlog_eviction") continue;
      if (!this.#isExceeded(type, quota, nowMs)) continue;
      const serverError =
        quota.policy === "producer_request_hold"
          ? ServerError.ProducerBlockedQuotaExceededError
          : ServerError.ProducerBlockedQuotaExceededException;
      throw new ServerFailure(serverError, `${EXCEPTION}: Cannot create producer on topic with backlog quota exceeded`);
    }
  }

  /** Disconnects producers or evicts the oldest messages if a quota is exceeded. */
  enforce(nowMs: number): void {
    for (const type of TYPES) {
      const quota = this.#quota(type);
      if (quota === undefined || !this.#isExceeded(type, quota, nowMs)) continue;
      if (quota.policy !== "consumer_backlog_eviction") this.#topic.disconnectProducers();
      else if (type === "destination_storage") this.#evictBySize(quota.limitSize * EVICTION_TARGET);
      else this.#evictByAge(nowMs - quota.limitTime * 1000);
    }
  }

  #quota(type: BacklogQuotaType): BacklogQuota | undefined {
    return this.#topic.policies.backlogQuotaMap?.[type];
  }

  #isExceeded(type: BacklogQuotaType, { limitSize, limitTime }: BacklogQuota, nowMs: number): boolean {
    if (type === "destination_storage") return limitSize >= 0 && this.backlogBytes() >= limitSize;
    if (limitTime <= 0) return false;
    const oldest = this.oldestBacklog();
    return oldest !== undefined && nowMs - oldest.publishTimeMs > limitTime * 1000;
  }

  #evictBySize(targetBytes: number): void {
    let previous: Subscription | undefined;
    for (let bytes = this.backlogBytes(); bytes > targetBytes; bytes = this.backlogBytes()) {
      const slowest = this.#slowest();
      if (slowest === undefined || slowest === previous) return;
      const entries = Math.ceil(((bytes - targetBytes) / bytes) * slowest.backlog);
      if (entries === 0) return;
      slowest.skip(entries);
      previous = slowest;
    }
  }

  #evictByAge(publishTimeMs: number): void {
    for (const subscription of this.#topic.subscriptions.values()) {
      if (subscription.isDurable) subscription.expireBefore(publishTimeMs);
    }
  }

  #slowest(): Subscription | undefined {
    let slowest: Subscription | undefined;
    let most = -1;
    for (const subscription of this.#topic.subscriptions.values()) {
      if (!subscription.isDurable) continue;
      const behind = this.#topic.ledger.countBetween(subscription.markDeletePosition, this.#topic.ledger.lastConfirmed);
      if (behind <= most) continue;
      most = behind;
      slowest = subscription;
    }
    return slowest;
  }
}
