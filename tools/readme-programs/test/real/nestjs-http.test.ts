import { EmbeddedBroker } from "@pulsewire/broker";
import { describe, expect, it, type TestContext, vi } from "vitest";
import { type FoundProgram, findPrograms } from "../../src/find-programs.ts";
import { isNestHttpGuide } from "../../src/nest-http-variants.ts";
import { startProgram, waitForPort } from "../../src/run-program.ts";

const programs = findPrograms().filter((each) => isNestHttpGuide(each) || each.name.includes("-nestjs-http-"));
const order = (apples: number) => ({ apples, deliverAt: "2030-01-31T12:00:00.000Z" });

async function start(test: TestContext, program: FoundProgram) {
  const broker = await EmbeddedBroker.start();
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  const running = await startProgram(program, { serviceUrl, adminUrl, webSocketUrl: adminUrl }, () => {});
  test.onTestFinished(async () => {
    running.child.kill("SIGKILL");
    await Promise.all([running.closed, broker.close()]);
  });
  await waitForPort(running.port);
  const call = (user: string | undefined, path: string, body?: object, headers = {}) =>
    fetch(`http://127.0.0.1:${running.port}/orders${path}`, {
      headers: { ...(user && { authorization: `Bearer ${user}` }), "content-type": "application/json", ...headers },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
  /** `ended` rejects if the stream is cut off. */
  const follow = async (user: string) => {
    const response = await call(user, "/live");
    expect(response.status).toBe(200);
    const chunks: string[] = [];
    const sink = new WritableStream({ write: (chunk: string) => void chunks.push(chunk) });
    const ended = response.body?.pipeThrough(new TextDecoderStream()).pipeTo(sink);
    ended?.catch(() => {});
    return { ended, apples: () => [...chunks.join("").matchAll(/"apples":(\d+)/gu)].map(([, count]) => Number(count)) };
  };
  const stored = async (topic: string) =>
    (await broker.topics.get(topic).messages()).map(({ key, text }) => [key, text]);
  return { ...running, broker, call, follow, stored };
}

it("has the guide's program for each adapter", () => {
  expect(programs.map(({ source }) => source.includes("new FastifyAdapter()"))).toEqual([false, false, true]);
});

describe.concurrent.for(programs)("$document: $title", (program) => {
  it("guards, validates and publishes, streams each user's orders, and ends the streams on SIGTERM", async (test) => {
    const { call, follow, stored, child, closed } = await start(test, program);
    const anonymous = [call(undefined, "", order(1)), call(undefined, "/price", order(1)), call(undefined, "/live")];
    expect((await Promise.all(anonymous)).map(({ status }) => status)).toEqual([401, 401, 401]);
    const [ada, bob] = await Promise.all([follow("ada"), follow("bob")]);

    const invalid = await call("ada", "", order(0));
    expect([invalid.status, await invalid.json()]).toMatchObject([422, { errors: [{ pointer: "/apples" }] }]);
    const users = ["ada", "bob", "ada", "bob"];
    for (const [index, user] of users.entries()) expect((await call(user, "", order(index + 1))).status).toBe(202);
    expect(await stored("shop.orders")).toEqual(users.map((user, index) => [user, JSON.stringify(order(index + 1))]));
    const quote = await call("ada", "/price", { apples: 4 });
    expect([quote.status, await quote.json()]).toEqual([200, { cents: 200 }]);
    expect((await call("ada", "/price", { apples: "four" })).status).toBe(422);

    if (program.document.includes("reference")) {
      expect((await call("ada", "/owned", { apples: 1, owner: "bob" })).status).toBe(201);
      expect(await stored("owned")).toEqual([["ada", '{"owner":"ada","apples":1}']]);
      const once = async (user: string | undefined) => {
        const { status, headers } = await call(user, "/once", { apples: 5, owner: "bob" }, { "idempotency-key": "k" });
        return `${status} ${headers.get("idempotent-replayed")}`;
      };
      expect([await once(undefined), await once("eve"), await once("eve")]).toEqual([
        "401 null",
        "202 null",
        "202 true",
      ]);
      expect((await stored("owned")).slice(1)).toEqual([["eve", '{"owner":"eve","apples":5}']]);
    }

    if (program.source.includes(".pull(")) expect((await call("ada", "/../pull/export", {})).status).toBe(403);

    await vi.waitFor(() => expect([ada.apples().at(-1), bob.apples().at(-1)]).toEqual([3, 4]), 30_000);
    child.kill("SIGTERM");
    await Promise.all([ada.ended, bob.ended, closed]);
    expect([ada.apples(), bob.apples()]).toEqual([
      [1, 3],
      [2, 4],
    ]);
    expect(child.signalCode).toBe("SIGTERM");
  });

  it("answers while the broker is down, and recovers", { tags: "long" }, async (test) => {
    const { broker, call } = await start(test, program);
    const statuses = async () => {
      const calls = [call("ada", "", order(1)), call("ada", "/price", { apples: 1 }), call("ada", "", order(0))];
      return (await Promise.all(calls)).map(({ status }) => status);
    };
    expect(await statuses()).toEqual([202, 200, 422]);
    // The broker keeps its port, so that no other test can take it.
    broker.faults.incoming("CONNECT", { times: Number.POSITIVE_INFINITY }).closeConnection();
    broker.faults.dropConnections();
    const startMs = performance.now();
    const [answers, stream] = await Promise.all([statuses(), call("ada", "/live")]);
    expect([...answers, stream.status]).toEqual([504, 504, 422, 503]);
    // The default timeouts are 30 seconds.
    expect(performance.now() - startMs).toBeLessThan(20_000);
    broker.faults.clear();
    await vi.waitFor(async () => expect(await statuses()).toEqual([202, 200, 422]), 40_000);
  });
});
