import type { Message } from "@pulsewire/client";
import type { Codec } from "../../messages/codec.ts";

export type DeadLetter = Message<Codec>;

/** Left on a replayed message, these would count against its retries and hide the cause of its next failure. */
const FAILURE_PROPERTY = /^(REAL_(TOPIC|SUBSCRIPTION)|ORIGIN_MESSAGE_ID(Y_TIME)?|RECONSUMETIMES|DELAY_TIME|pw-reason)$/;

export function failureOf({
  properties,
}: DeadLetter): Record<"origin" | "subscription" | "originId" | "reason", string | null> {
  const retries = properties["RECONSUMETIMES"];
  return {
    origin: properties["REAL_TOPIC"] ?? null,
    subscription: properties["REAL_SUBSCRIPTION"] ?? null,
    originId: properties["ORIGIN_MESSAGE_ID"] ?? properties["ORIGIN_MESSAGE_IDY_TIME"] ?? null,
    reason:
      properties["pw-reason"] ?? properties["reason"] ?? (retries === undefined ? null : `failed ${retries} times`),
  };
}

export function propertiesWithoutFailure({ properties }: DeadLetter): Record<string, string> {
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !FAILURE_PROPERTY.test(name)));
}
