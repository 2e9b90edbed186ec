import {
  AuthenticationBasic,
  AuthenticationOauth2,
  AuthenticationTls,
  AuthenticationToken,
} from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { startTokenIssuer } from "../../../src/oauth2/token-issuer.ts";
import { connectClient, receiveTexts, sendTexts } from "../../../src/pulsar-client/connect-client.ts";
import { runProgram } from "../../../src/pulsar-client/run-program.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Tests for authentication through the `pulsar-client` API. */
export function pulsarClient(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("authenticates pulsar-client by TLS certificate", async (context) => {
    const { broker, signal, topic } = context;
    const { caFile, clients } = broker.tls ?? {};
    const { certFile: CERT, keyFile: KEY } = clients?.["admin"] ?? {};
    const env = { SERVICE_URL: broker.serviceUrlTls, TOPIC: topic, CA: caFile, CERT, KEY };
    expect(await runProgram("tls-authentication.mjs", env, signal)).toEqual(["over TLS"]);
    expect(await runProgram("tls-authentication.mjs", { ...env, SERVICE_URL: broker.adminUrlTls }, signal)).toEqual([
      "over TLS",
    ]);
    const { certFile = "", keyFile = "" } = clients?.["client"] ?? {};
    const unauthorized = connectClient(context, {
      serviceUrl: broker.serviceUrlTls ?? "",
      authentication: new AuthenticationTls({ certificatePath: certFile, privateKeyPath: keyFile }),
      tlsTrustCertsFilePath: caFile,
    });
    await expect(unauthorized.createProducer({ topic })).rejects.toThrow(
      "Failed to create producer: AuthorizationError",
    );
  });

  behaviour("authenticates pulsar-client by token, password or OAuth 2.0", async (context) => {
    const { broker, topic } = context;
    const issuer = await startTokenIssuer({
      clientId: "orders",
      clientSecret: "s3cr3t",
      createToken: () => ({ token: broker.token("admin"), lifeMs: 60_000 }),
    });
    context.onEnd(() => issuer.close());
    const credentials = { client_id: "orders", client_secret: "s3cr3t" };
    const keyFile = `data:application/json;base64,${Buffer.from(JSON.stringify(credentials)).toString("base64")}`;
    const type = "client_credentials";
    for (const authentication of [
      new AuthenticationToken({ token: broker.token("admin") }),
      new AuthenticationToken({ token: () => broker.token("admin") }),
      new AuthenticationToken({ token: async () => broker.token("admin") }),
      new AuthenticationBasic({ username: "admin", password: "open sesame" }),
      new AuthenticationOauth2({ type, issuer_url: issuer.url, ...credentials }),
      new AuthenticationOauth2(JSON.stringify({ type, issuer_url: issuer.url, private_key: keyFile })),
    ]) {
      const client = connectClient(context, { authentication });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      await sendTexts(await client.createProducer({ topic }), ["x"]);
      expect(await receiveTexts(consumer, 1)).toEqual(["x"]);
      await client.close();
    }
  });

  // The official client hangs when the token supplier rejects.
  behaviour("fails pulsar-client immediately when its token is unavailable or invalid", async (context) => {
    const { topic } = context;
    const refuse = async (token: () => Promise<string>): Promise<void> => {
      const client = connectClient(context, { authentication: new AuthenticationToken({ token }) });
      await expect(client.createProducer({ topic })).rejects.toThrow("Failed to create producer: AuthenticationError");
    };
    await refuse(() => Promise.reject(new Error("the vault is closed")));
    await refuse(async () => "guessed");
  });
}
