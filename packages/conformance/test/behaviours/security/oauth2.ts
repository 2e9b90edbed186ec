import { readFile } from "node:fs/promises";
import { OAuth2Authentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { startTokenIssuer, type TokenIssuer } from "../../../src/oauth2/token-issuer.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../../src/suite/receiving.ts";

const credentials = { clientId: "orders", clientSecret: "s3cr3t" } as const;

/** Tests for OAuth 2.0 authentication. */
export function oauth2(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("accepts OAuth 2.0 tokens and refreshes them without reconnecting", async (context) => {
    const { broker, connect, topic } = context;
    const issuer = await start(context, 3000);
    // The Java client calls this key file `privateKey`.
    const keyFile = JSON.stringify({ client_id: "orders", client_secret: "s3cr3t", issuer_url: issuer.url });
    const authentication = new OAuth2Authentication({
      type: "client_credentials",
      privateKey: `data:application/json;base64,${Buffer.from(keyFile).toString("base64")}`,
      audience: "urn:pulsar",
      tls: { ca: broker.tls?.caFile },
    });
    const client = connect({ authentication });
    const disconnects: Error[] = [];
    client.on("disconnected", ({ error }) => disconnects.push(error));
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    for (let round = 0; issuer.issued < 3; round++) {
      await sendAll(producer, numbered(10, round * 10));
      expect(texts(await receive(consumer, 10))).toEqual(numbered(10, round * 10));
    }
    expect(disconnects).toEqual([]);
  });

  behaviour("receives a new OAuth 2.0 token after rejecting an unexpired one", async (context) => {
    const { broker, connect, topic } = context;
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      let isRevoked = true;
      const issuer = await start(context, 3_600_000, () => (isRevoked ? "revoked.revoked.revoked" : undefined));
      const tls = { ca: broker.tls?.caFile };
      const client = connect({
        serviceUrl,
        authentication: new OAuth2Authentication({ issuerUrl: issuer.url, ...credentials, tls }),
      });
      await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "AUTHENTICATION" });
      isRevoked = false;
      await (await client.createProducer({ topic })).send({ value: Buffer.from("x") });
      expect(issuer.issued).toBe(2);
    }
  });

  behaviour("accepts one cached OAuth 2.0 token on HTTP and binary connections", async (context) => {
    const { broker, connect, topic } = context;
    const issuer = await start(context, 60_000);
    const tls = { ca: await readFile(broker.tls?.caFile ?? "") };
    const authentication = new OAuth2Authentication({ issuerUrl: issuer.url, ...credentials, tls });
    for (const serviceUrl of [broker.adminUrl, broker.serviceUrl]) {
      await (await connect({ serviceUrl, authentication }).createProducer({ topic })).send({ value: Buffer.from("x") });
    }
    expect(issuer.issued).toBe(1);
    const unauthorized = new OAuth2Authentication({
      issuerUrl: issuer.url,
      ...credentials,
      clientSecret: "guessed",
      tls,
    });
    await expect(connect({ authentication: unauthorized }).createProducer({ topic })).rejects.toMatchObject({
      code: "AUTHENTICATION",
      message: expect.stringContaining("invalid_client"),
    });
  });
}

/** Starts an HTTPS issuer with the broker's certificate. Its tokens last `lifeMs`, unless `override` supplies one. */
async function start(
  context: BehaviourContext<OwnBroker>,
  lifeMs: number,
  override: () => string | undefined = () => undefined,
): Promise<TokenIssuer> {
  const { token, tls } = context.broker;
  const issuer = await startTokenIssuer({
    ...credentials,
    createToken: () => ({ token: override() ?? token("admin", { expiresInMs: lifeMs }), lifeMs }),
    tls: {
      cert: await readFile(tls?.server.certFile ?? "", "utf8"),
      key: await readFile(tls?.server.keyFile ?? "", "utf8"),
    },
  });
  context.onEnd(() => issuer.close());
  return issuer;
}
