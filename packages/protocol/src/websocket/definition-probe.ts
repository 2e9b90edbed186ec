// Lets a producer ask whether the service follows its definition's `keyGroups`, `hashingScheme` and `topicPer`.
// A publish has no field for a group, and Pulsar's URL parameters lack BoostHash and a producer's initial subscription.

/** The gateway's reply if its definition of the topic has all that the probe names, with or without `keyGroups`. */
export const KEY_GROUPS_REPLY = '{"keyGroups":true}';

/**
 * Returns the `context` of a probe: a publish without a payload, which any other service harmlessly rejects.
 *
 * The gateway sets a message's key group from its definition in `allowTopics`. So a producer with `keyGroups` first
 * sends `{"context":"pulsewire-key-groups"}` on each connection, and fails with `NOT_SUPPORTED` unless the reply is
 * {@link KEY_GROUPS_REPLY}. A `hashingScheme` must match too, and extends the context:
 * `pulsewire-key-groups-BoostHash`, or `pulsewire-BoostHash` without groups. For a tenant's topic, the family's
 * subscription must match as well: `pulsewire=convert`.
 */
export function probeContextOf(
  keyGroups: number | undefined,
  hashingScheme: string | undefined,
  subscription?: string,
): string {
  return `pulsewire${keyGroups ? "-key-groups" : ""}${hashingScheme ? `-${hashingScheme}` : ""}${subscription ? `=${subscription}` : ""}`;
}
