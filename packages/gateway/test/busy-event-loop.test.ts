import { MessageId } from "@pulsewire/client";
import { beforeAll, expect, it, vi } from "vitest";
import { PATHS, serveGateway, socketOf, WAIT_OPTIONS } from "./served-gateway.ts";

const publishOf = (bytes: number): string => JSON.stringify({ payload: Buffer.alloc(bytes).toString("base64") });

// All gateways of a process share one time slice. If one closed by the real clock, a busy machine would lengthen it.
beforeAll(() => {
  vi.useFakeTimers({ toFake: ["performance"] });
  return () => void vi.useRealTimers();
});

/** Runs the event loop until `count` reaches the goal, and returns its increase in each turn that had one. */
async function countPerTurn(turnMs: number, count: () => number, goal: number): Promise<number[]> {
  const counts: number[] = [];
  for (let last = 0; last < goal; last = count()) {
    vi.advanceTimersByTime(turnMs);
    await new Promise(setImmediate);
    if (count() > last) counts.push(count() - last);
  }
  return counts;
}

it("reads the large publishes of many sessions within a few turns of a busy event loop", async () => {
  const { connect, fake } = await serveGateway();
  const open = () => connect(PATHS.producer, { perMessageDeflate: false });
  const sessions = await Promise.all(Array.from({ length: 60 }, open));
  const rounds = 4;
  let sent = 0;
  const sendRound = (): number => {
    if (sent++ < rounds) for (const session of sessions) session.send(publishOf(8000));
    return fake.sent.length;
  };
  const counts = await countPerTurn(100, sendRound, rounds * sessions.length);
  expect(counts.length).toBeLessThanOrEqual(rounds + 1);
});

it.each([false, true])("gives a backlog a quarter of a busy event loop (compression: %s)", async (compress) => {
  const { connect, fake } = await serveGateway();
  fake.onSend = async () => {
    vi.advanceTimersByTime(1);
    return new MessageId(1, 0);
  };
  const session = await connect(PATHS.producer, { perMessageDeflate: compress });
  // The client compresses in other threads, so the frames are first collected in its socket.
  const socket = socketOf(session);
  socket.cork();
  for (let index = 0; index < 200; index++) session.send(publishOf(3000));
  await vi.waitUntil(() => session.bufferedAmount === socket.writableLength, WAIT_OPTIONS);
  socket.uncork();
  const counts = await countPerTurn(200, () => fake.sent.length, 200);
  expect(Math.max(...counts)).toBeGreaterThan(40);
  expect(Math.max(...counts)).toBeLessThan(120);
});

it("handles only a few messages of flooding sessions in each turn of an idle event loop", async () => {
  const { connect, fake } = await serveGateway();
  fake.onSend = async () => {
    vi.advanceTimersByTime(0.25);
    return new MessageId(1, 0);
  };
  const open = () => connect(PATHS.producer, { perMessageDeflate: false });
  const sessions = await Promise.all(Array.from({ length: 5 }, open));
  for (const session of sessions) for (let index = 0; index < 100; index++) session.send(publishOf(3000));
  const counts = await countPerTurn(0, () => fake.sent.length, 500);
  expect(Math.max(...counts)).toBeLessThan(30);
});
