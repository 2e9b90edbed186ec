import { onOwnBroker } from "../../src/suite/on-each-broker.ts";
import { adminClient } from "./security/admin-client.ts";
import { certificates } from "./security/certificates.ts";
import { cli } from "./security/cli.ts";
import { clusterProbe } from "./security/cluster-probe.ts";
import { deadLetterGrants } from "./security/dead-letter-grants.ts";
import { expiry } from "./security/expiry.ts";
import { oauth2 } from "./security/oauth2.ts";
import { passwords } from "./security/passwords.ts";
import { proxies } from "./security/proxies.ts";
import { pulsarClient } from "./security/pulsar-client.ts";
import { sessions } from "./security/sessions.ts";
import { tls } from "./security/tls.ts";
import { tokens } from "./security/tokens.ts";

const secured = {
  tls: { authenticate: true },
  auth: true,
  authorization: true,
  users: { admin: "open sesame", otto: "hunter2" },
  // The refresh interval is also the time a client has to answer a challenge.
  config: { authenticationRefreshCheckSeconds: 2, proxyRoles: "proxy" },
} as const;

// These tests share one broker because startup takes longer than most of them.
onOwnBroker("a broker with TLS, tokens, certificates and passwords", secured, (behaviour) => {
  for (const declare of [
    tls,
    certificates,
    tokens,
    clusterProbe,
    deadLetterGrants,
    expiry,
    oauth2,
    passwords,
    proxies,
    sessions,
    pulsarClient,
    adminClient,
    cli,
  ]) {
    declare(behaviour);
  }
});
