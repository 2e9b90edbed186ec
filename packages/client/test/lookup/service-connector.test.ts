import { expect, it } from "vitest";
import { ServiceConnector } from "../../src/lookup/service-connector.ts";
import { LookupFixture } from "./lookup-fixture.ts";

it("connects to the current service host and rotates on failure", async () => {
  const fixture = new LookupFixture({ hosts: ["a", "b"] });
  const { signal } = new AbortController();
  const refused = new Error("refused");
  const connector = new ServiceConnector(
    {
      get: (address, end) => (address.logical.host === "a" ? Promise.reject(refused) : fixture.pool.get(address, end)),
    },
    fixture.hosts,
  );
  await expect(connector.connect("", { signal })).rejects.toBe(refused);
  expect((await connector.connect("", { signal })).remote).toBe("b:6650");
});
