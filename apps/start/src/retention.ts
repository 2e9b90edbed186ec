/** Retains acknowledged messages for replay. */
export const retention = { minutes: 120, megabytes: 500 };
