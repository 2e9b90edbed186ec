import { type KeySharedMeta, KeySharedMode, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import type { SubscribeRequest, SubscriptionType } from "../topic/topic.ts";

/** The settings that all of a subscription's consumers must agree on. */
export interface SharingMode {
  readonly type: SubscriptionType;
  /** For Key_Shared. */
  readonly isSticky: boolean;
  readonly allowOutOfOrderDelivery: boolean;
}

/** The Key_Shared mode defaults to AUTO_SPLIT. */
export function sharingModeOf(type: SubscriptionType, meta: KeySharedMeta | undefined): SharingMode {
  const isKeyShared = type === "Key_Shared";
  return {
    type,
    isSticky: isKeyShared && meta?.keySharedMode === KeySharedMode.STICKY,
    allowOutOfOrderDelivery: isKeyShared && meta?.allowOutOfOrderDelivery === true,
  };
}

export function isSameMode(a: SharingMode, b: SharingMode): boolean {
  return a.type === b.type && a.isSticky === b.isSticky && a.allowOutOfOrderDelivery === b.allowOutOfOrderDelivery;
}

/** @throws ServerFailure ConsumerBusy if the existing consumers use a different mode */
export function checkSameMode(active: SharingMode, connecting: SharingMode): void {
  if (active.type !== connecting.type) {
    throw busy(
      `Active subscription type of '${active.type}' is different than the connecting consumer's type '${connecting.type}'.`,
    );
  }
  if (active.isSticky !== connecting.isSticky) {
    throw busy(
      `Active subscription key_shared mode of '${modeName(active)}' is different than the connecting consumer's key_shared mode '${modeName(connecting)}'.`,
    );
  }
  if (active.allowOutOfOrderDelivery !== connecting.allowOutOfOrderDelivery) {
    throw busy(
      active.allowOutOfOrderDelivery
        ? "Active subscription allows out of order delivery while the connecting consumer does not allow it."
        : "Active subscription does not allow out of order delivery while the connecting consumer allows it.",
    );
  }
}

/** @throws ServerFailure NotAllowedError or ConsumerAssignError if the options are invalid for the subscription type */
export function checkSubscribeRequest({ type, readCompacted, keySharedMeta }: SubscribeRequest): void {
  const isSingleActive = type === "Exclusive" || type === "Failover";
  if (readCompacted && !isSingleActive) {
    throw new ServerFailure(
      ServerError.NotAllowedError,
      "readCompacted only allowed on failover or exclusive subscriptions",
    );
  }
  const ranges = keySharedMeta?.hashRanges ?? [];
  if (sharingModeOf(type, keySharedMeta).isSticky && ranges.length === 0) {
    throw new ServerFailure(ServerError.ConsumerAssignError, "Ranges for KeyShared policy must not be empty.");
  }
}

function modeName({ isSticky }: SharingMode): string {
  return isSticky ? "STICKY" : "AUTO_SPLIT";
}

function busy(reason: string): ServerFailure {
  return new ServerFailure(ServerError.ConsumerBusy, `Subscription is of different type. ${reason}`);
}
