import { expect, it } from "vitest";
import { AuthorizationError } from "../../../src/errors.ts";
import { FakeConsumerBroker } from "../../consumer/consumer-fixture.ts";
import { TOPIC } from "../../test-kit.ts";
import { create } from "../../worker/worker-fixture.ts";

it("explains a missing permission on the retry topic", async () => {
  const broker = new FakeConsumerBroker();
  const cause = new AuthorizationError("not authorized", { topic: `${TOPIC}-s-RETRY` });
  Object.assign(broker.context.lookup, { partitions: () => Promise.reject(cause) });
  const created = create({ handler() {} }, broker);
  await expect(created).rejects.toMatchObject({
    code: "AUTHORIZATION",
    message: expect.stringContaining("the retry topic is not permitted: grant access"),
    cause,
  });
});
