// Lets a producer ask whether the service follows its definition's `keyGroups` and `hashingScheme`. A publish has no
// field for a group, and Pulsar's URL parameter lacks BoostHash.
//
// The gateway sets the group from the definition in `allowTopics`. A producer sends the probe first on each connection,
// and any other reply than KEY_GROUPS_REPLY fails it with `NOT_SUPPORTED`. A `hashingScheme` extends the context:
// `pulsewire-key-groups-BoostHash`, or `pulsewire-BoostHash` without groups.

/** The `context` of {@link KEY_GROUPS_PROBE}. */
export const KEY_GROUPS_CONTEXT = "pulsewire-key-groups";

/** A publish without a payload, which any other service harmlessly rejects. */
export const KEY_GROUPS_PROBE: string = /* @__PURE__ */ JSON.stringify({ context: KEY_GROUPS_CONTEXT });

/** The gateway's reply if its definition of the topic has all that the probe names, with or without `keyGroups`. */
export const KEY_GROUPS_REPLY = '{"keyGroups":true}';

/** Returns the `context` of a probe for these options. For `keyGroups` alone, it is {@link KEY_GROUPS_CONTEXT}. */
export function probeContextOf(keyGroups: number | undefined, hashingScheme: string | undefined): string {
  return `pulsewire${keyGroups ? "-key-groups" : ""}${hashingScheme ? `-${hashingScheme}` : ""}`;
}
