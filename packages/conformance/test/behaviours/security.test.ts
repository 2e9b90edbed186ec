// @module-tag long-on-pulsar
import { onProfile } from "../../src/suite/on-each-broker.ts";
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
import { readiness } from "./security/readiness.ts";
import { revokedGrants } from "./security/revoked-grants.ts";
import { sessions } from "./security/sessions.ts";
import { tenantGrants } from "./security/tenant-grants.ts";
import { tls } from "./security/tls.ts";
import { tokens } from "./security/tokens.ts";

onProfile("a broker with TLS, tokens, certificates and passwords", "secured", (behaviour) => {
  for (const declare of [
    tls,
    certificates,
    tokens,
    clusterProbe,
    deadLetterGrants,
    tenantGrants,
    readiness,
    revokedGrants,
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
