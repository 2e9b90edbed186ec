import { expect, it } from "vitest";
import { nextJson, PATHS, serveGateway } from "./served-gateway.ts";

const STATS = "/admin/v2/proxy-stats/stats";

async function get(
  port: number,
  path: string,
  headers: Record<string, string> = {},
): Promise<readonly [number, unknown]> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { headers });
  return [response.status, response.headers.get("content-type") === "application/json" ? await response.json() : ""];
}

it("does not serve statistics by default", async () => {
  const { port, connect } = await serveGateway();
  await connect(PATHS.producer);
  expect(await get(port, STATS)).toEqual([404, ""]);
});

it("serves statistics only to authorised callers", async () => {
  const served = await serveGateway({
    servesStatistics: true,
    authorize: ({ credentials, endpoint }) =>
      endpoint !== undefined || credentials.authorization === "Bearer operator"
        ? undefined
        : { status: 403, reason: "operators only" },
  });
  const producer = await served.connect(PATHS.producer);
  producer.send('{"payload":"aGk="}');
  await nextJson(producer);
  expect(await get(served.port, STATS)).toEqual([403, { reason: "operators only" }]);
  const producerStats = [
    { remoteConnection: expect.stringMatching(/^\/127\.0\.0\.1:\d+$/u) as string, numberOfMsgPublished: 1 },
  ];
  const topic = "persistent://public/default/t";
  const operator = { authorization: "Bearer operator" };
  expect(await get(served.port, STATS, operator)).toEqual([200, { [topic]: { producerStats, consumerStats: [] } }]);
});
