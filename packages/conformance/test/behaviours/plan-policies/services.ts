// Each service has the list that a cluster file would hold, and does its work with the same options.

import { Module } from "@nestjs/common";
import { consumerTopics, producerTopics, type RoleDeclaration, readerTopics, workerTopics } from "@pulsewire/admin";
import { MemoryCryptoKeyReader, MessageId } from "@pulsewire/client";
import { clientTopics, serverTopics } from "@pulsewire/nestjs/admin";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import type { Site } from "./site.ts";

export interface Service {
  readonly role: string;
  readonly list: (site: Site) => RoleDeclaration;
  /** Rejects if the broker refuses something. */
  readonly start: (site: Site) => Promise<unknown>;
}

const { publicKey, privateKey } = createRsaKeyPair();
export const cryptoKeyReader = new MemoryCryptoKeyReader({
  publicKeys: { key: publicKey },
  privateKeys: { key: privateKey },
});
export const ENCRYPTED = { encryptionKeys: ["key"], cryptoKeyReader };

export function entry(fields: (site: Site) => object, role = "operator"): Service {
  return { role, list: (site) => fields(site) as RoleDeclaration, start: async () => {} };
}

export function producer(role: string, options: object = {}, value: unknown = Buffer.from("tea")) {
  return {
    role,
    list: ({ topic }: Site) => producerTopics({ topic, ...options }),
    start: async (site: Site) => {
      const created = await site.connect(role).createProducer<unknown>({ topic: site.topic, ...options });
      await created.send({ key: "key", value });
      return created;
    },
  };
}

/** Leaves a message and no producer, which the broker's periodic quota check would disconnect and then refuse. */
export function backlog(options: object, value: Buffer): Service {
  const service = producer("admin", options, value);
  return { ...service, start: async (site) => (await service.start(site)).close() };
}

export function consumer(role: string, options: object = {}): Service {
  const optionsOf = ({ topic }: Site) =>
    ({ topic, subscription: "billing", subscriptionType: "Shared", ...options }) as const;
  return {
    role,
    list: (site) => consumerTopics(optionsOf(site)),
    start: (site) => site.connect(role).subscribe(optionsOf(site)),
  };
}

export function reader(role: string): Service {
  return {
    role,
    list: ({ topic }) => readerTopics({ topic }),
    start: (site) => site.connect(role).createReader({ topic: site.topic, startMessageId: MessageId.earliest }),
  };
}

export function worker(role: string, options: object = {}): Service {
  const optionsOf = ({ topic }: Site) => ({ topic, subscription: "billing", handler: () => {}, ...options });
  return {
    role,
    list: (site) => workerTopics(optionsOf(site)),
    start: (site) => site.connect(role).createWorker(optionsOf(site)),
  };
}

/** Takes a stored message through the retry topic to the dead letter topic. */
export function failingWorker(role: string, options: object = {}): Service {
  const handler = (): Promise<void> => Promise.reject(new Error("unusable"));
  const service = worker(role, { handler, retry: { maxAttempts: 2, minDelayMs: 1 }, ...options });
  const start = async (site: Site): Promise<unknown> => {
    await service.start(site);
    const topic = `${site.topic}-billing-DLQ`;
    return (
      await site
        .connect("admin")
        .subscribe({ topic, subscription: "billing", subscriptionType: "Shared", cryptoKeyReader })
    ).receive();
  };
  return { ...service, start };
}

export const nestService: Service = {
  role: "maths",
  list: ({ topic, namespace }) => {
    @Module({ controllers: [squaresController(topic)] })
    class Maths {}
    return serverTopics(Maths, { subscription: "maths", namespace });
  },
  start: (site) => {
    const { context, topic, namespace } = site;
    return startNestService(context, [squaresController(topic)], {
      client: site.settings("maths"),
      subscription: "maths",
      namespace,
    });
  },
};

const callerOptions = ({ topic }: Site) => ({ checkRoutes: [topic], replyTopic: `${topic}-replies` });

export const caller: Service = {
  role: "api",
  list: (site) => clientTopics(callerOptions(site)),
  start: async (site) => {
    const proxy = connectNestClient(site.context, { ...callerOptions(site), client: site.settings("api") });
    expect(await firstValueFrom(proxy.send(site.topic, 3))).toBe(9);
  },
};
