import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { expect, it } from "vitest";

it("names the broker setting in the error when transactions are disabled", async () => {
  await using broker = await EmbeddedBroker.start({ config: { transactionCoordinatorEnabled: false } });
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await expect(client.newTransaction()).rejects.toMatchObject({
    code: "NOT_ALLOWED",
    message: expect.stringContaining("transactionCoordinatorEnabled"),
  });
});
