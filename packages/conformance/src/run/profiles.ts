import type { OwnBrokerOptions } from "../broker/broker-adapter.ts";

/** The brokers that test files share, besides the one with every feature that `onEachBroker` uses. */
export const profiles = {
  secured: {
    tls: { authenticate: true },
    authorization: true,
    auth: true,
    users: { admin: "open sesame", otto: "hunter2" },
    // The refresh interval is also the time a client has to answer a challenge.
    config: { authenticationRefreshCheckSeconds: 2, proxyRoles: "proxy" },
  },
  /** The only profile that tests may stop. They take turns. */
  restartable: {},
} as const satisfies Record<string, OwnBrokerOptions>;

export type Profile = keyof typeof profiles;
