// Lets a producer ask whether the service sets its topic's key groups, because a publish has no field for them.

/** The `context` of {@link KEY_GROUPS_PROBE}. */
export const KEY_GROUPS_CONTEXT = "pulsewire-key-groups";

/** A publish without a payload, which any other service harmlessly rejects. */
export const KEY_GROUPS_PROBE: string = /* @__PURE__ */ JSON.stringify({ context: KEY_GROUPS_CONTEXT });

/** The gateway's reply if its definition of the topic has `keyGroups`. */
export const KEY_GROUPS_REPLY = '{"keyGroups":true}';
