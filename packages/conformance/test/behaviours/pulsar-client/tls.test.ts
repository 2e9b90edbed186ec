import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TlsOptions } from "node:tls";
import { createTlsFiles, type TlsFiles, type TlsFilesOptions } from "@pulsewire/apache-pulsar";
import Pulsar, { type ClientConfigBase } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../../src/broker/broker-adapter.ts";
import { connectClient } from "../../../src/pulsar-client/connect-client.ts";
import { TcpProxy } from "../../../src/pulsar-client/tcp-proxy.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Terminates TLS in front of the broker, like a proxy or a service mesh. */
interface TlsProxy {
  readonly files: TlsFiles;
  readonly serviceUrl: string;
  /** Connects a client through the proxy and returns the partitions of the test's topic. */
  readonly partitions: (config: Partial<ClientConfigBase>) => Promise<string[]>;
}

async function startTlsProxy(
  context: BehaviourContext<BrokerUnderTest>,
  names: TlsFilesOptions,
  options: TlsOptions = {},
): Promise<TlsProxy> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-gate-"));
  context.onEnd(() => rm(folder, { recursive: true }));
  const files = await createTlsFiles(folder, names);
  const [cert, key, ca] = await Promise.all(
    [files.server.certFile, files.server.keyFile, files.caFile].map((file) => readFile(file)),
  );
  const proxy = new TcpProxy(context.broker.serviceUrl, { cert, key, ca, ...options });
  await proxy.open();
  context.onEnd(() => proxy.close());
  const partitions = (config: Partial<ClientConfigBase>): Promise<string[]> =>
    connectClient(context, { serviceUrl: proxy.serviceUrl, ...config }).getPartitionsForTopic(context.topic);
  return { files, serviceUrl: proxy.serviceUrl, partitions };
}

onEachBroker("pulsar-client: TLS", (behaviour) => {
  behaviour("verifies the hostname unless tlsValidateHostname is false", async (context) => {
    const { files, partitions } = await startTlsProxy(context, { hostNames: ["pulsar.example"] });
    const tlsTrustCertsFilePath = files.caFile;
    expect(await partitions({ tlsTrustCertsFilePath, tlsValidateHostname: false })).toEqual([context.topic]);
    expect(await partitions({ tlsAllowInsecureConnection: true })).toEqual([context.topic]);
    for (const config of [{ tlsTrustCertsFilePath }, { tlsValidateHostname: false }]) {
      await expect(partitions(config)).rejects.toMatchObject({
        message: "Failed to GetPartitionsForTopic: ConnectError",
        code: "TLS",
      });
    }
  });

  behaviour("verifies the hostname of a failover's clusters", async (context) => {
    const { files, serviceUrl } = await startTlsProxy(context, { hostNames: ["pulsar.example"] });
    const serviceUrlProvider = { primary: serviceUrl, secondary: [serviceUrl] };
    const client = new Pulsar.Client({ serviceUrlProvider, tlsTrustCertsFilePath: files.caFile });
    context.onEnd(() => client.close());
    await expect(client.getPartitionsForTopic(context.topic)).rejects.toMatchObject({ code: "TLS" });
  });

  behaviour("presents a client certificate without TLS authentication", async (context) => {
    const requireClientCert = { requestCert: true, rejectUnauthorized: true };
    const { files, partitions } = await startTlsProxy(context, { clients: ["orders"] }, requireClientCert);
    const { certFile, keyFile } = files.clients["orders"] ?? {};
    const config = { tlsTrustCertsFilePath: files.caFile, operationTimeoutSeconds: 20 };
    expect(await partitions({ ...config, tlsCertificateFilePath: certFile, tlsPrivateKeyFilePath: keyFile })).toEqual([
      context.topic,
    ]);
    await expect(partitions({ ...config, operationTimeoutSeconds: 1 })).rejects.toThrow(
      "Failed to GetPartitionsForTopic",
    );
  });
});
