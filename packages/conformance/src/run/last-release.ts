/** The programs in its docs must keep working, and its instances must run beside today's. */
export const LAST_RELEASE = { version: "0.2.0", commit: "23b139fd" } as const;
