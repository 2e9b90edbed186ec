import { inspect } from "node:util";
import { expect, it } from "vitest";
import { PulsarClient, TokenAuthentication } from "../src/index.ts";

it("prints a client's current service URL without credentials", async () => {
  const authentication = new TokenAuthentication("secret");
  await using client = new PulsarClient({ serviceUrl: "pulsar://a:6650", authentication });
  expect(inspect(client, { showHidden: true })).toBe("PulsarClient { serviceUrl: 'pulsar://a:6650', state: 'open' }");
  client.updateServiceUrl("pulsar://b:6650");
  expect(JSON.stringify(client)).toBe('{"serviceUrl":"pulsar://b:6650","state":"open"}');
});
