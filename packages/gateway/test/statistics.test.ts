import { expect, it } from "vitest";
import type { SessionHandler } from "../src/handlers/session-handler.ts";
import { TopicSessions } from "../src/statistics/topic-sessions.ts";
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

it("stops listing the topics without a session each time that there are more than 10,000", () => {
  const sessions = new TopicSessions();
  const open = (topic: string): SessionHandler => {
    const handler = { topic, statistics: () => ({ numberOfMsgPublished: 0 }) } as SessionHandler;
    sessions.add(handler, "/127.0.0.1:1");
    return handler;
  };
  open("busy");
  for (const round of ["first", "second"]) {
    for (let index = 0; index < 10_000; index++) sessions.delete(open(`${round}-${index}`));
    expect(Object.keys(sessions.all())).toHaveLength(10_001);
    sessions.delete(open("one more"));
    expect(Object.keys(sessions.all())).toEqual(["busy"]);
  }
});
