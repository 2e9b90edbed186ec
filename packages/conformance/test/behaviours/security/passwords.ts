import { BasicAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Tests for basic authentication. */
export function passwords(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("authenticates a user by password", async ({ broker, connect, topic }) => {
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      const as = (userId: string, password: string) =>
        connect({ serviceUrl, authentication: new BasicAuthentication({ userId, password }) });
      await (await as("admin", "open sesame").createProducer({ topic })).send({ value: Buffer.from("x") });
      await expect(as("otto", "hunter2").createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
      await expect(as("admin", "hunter2").createProducer({ topic })).rejects.toMatchObject({ code: "AUTHENTICATION" });
    }
  });
}
