import { describe, expect, it } from "vitest";
import { FUZZ_SEED, fuzzBudgetMs, Random } from "../fixtures/random.ts";
import { clientFrames } from "./handmade-frames.ts";
import { startFixture } from "./listener-fixture.ts";

const BUDGET_MS = fuzzBudgetMs(4);

function mutate(frame: Buffer, random: Random): Buffer {
  const copy = Buffer.from(frame);
  for (let changes = random.below(4); changes >= 0; changes--) {
    // Mostly spare the size fields, where nearly any change just exceeds the limit.
    const at = random.below(10) === 0 ? random.below(copy.length) : 8 + random.below(Math.max(copy.length - 8, 1));
    if (at < copy.length) copy[at] = random.below(256);
  }
  return random.below(8) === 0 ? copy.subarray(0, random.below(copy.length)) : copy;
}

describe("mutated client frames", () => {
  it(`do not affect the broker or other clients (seed ${FUZZ_SEED})`, {
    timeout: BUDGET_MS + 30_000,
  }, async () => {
    const random = new Random(FUZZ_SEED);
    const { fake, open, client } = await startFixture();
    const unhandled: unknown[] = [];
    const onUnhandled = (error: unknown): void => void unhandled.push(error);
    process.on("unhandledRejection", onUnhandled);
    const bystander = await client();
    const frames = clientFrames();
    for (const end = performance.now() + BUDGET_MS; performance.now() < end;) {
      const hostile = await open();
      await hostile.connect();
      for (let count = random.below(20); count >= 0; count--) {
        hostile.sendBytes(mutate(random.pick(frames), random));
      }
      hostile.socket.end();
      await hostile.closed;
      await bystander.settled();
    }
    process.off("unhandledRejection", onUnhandled);
    expect(unhandled).toEqual([]);
    expect(fake.logged.filter(({ level, message }) => level === "error" && message !== "a command failed")).toEqual([]);
  });
});
