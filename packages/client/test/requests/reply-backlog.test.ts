import { AsyncManualClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import type { Message } from "../../src/index.ts";
import { ReplyBacklog } from "../../src/requests/reply-backlog.ts";

/** A reply's id is its partition and a number, such as `a1`. */
const reply = (id: string) => ({ topic: id[0], messageId: id }) as unknown as Message<Uint8Array>;

function start() {
  const clock = new AsyncManualClock();
  const acknowledged: unknown[] = [];
  const backlog = new ReplyBacklog({ acknowledgeCumulative: async (id) => void acknowledged.push(id) }, clock);
  return { clock, acknowledged, backlog };
}

it("acknowledges a replica's own replies at once while it is alone", () => {
  const { backlog, acknowledged } = start();
  backlog.add(reply("a1"), true);
  expect(acknowledged).toEqual(["a1"]);
});

it("keeps another replica's reply for 5 to 10 seconds, on each partition", async () => {
  const { backlog, acknowledged, clock } = start();
  backlog.add(reply("a1"), false);
  await clock.advance(4999);
  backlog.add(reply("b1"), false);
  // A cumulative acknowledgement of this one would cover the other.
  backlog.add(reply("a2"), true);
  await clock.advance(5000);
  expect(acknowledged).toEqual([]);
  await clock.advance(1);
  expect(acknowledged).toEqual(["a2", "b1"]);
});

it("stops holding replies once the other replicas are quiet", async () => {
  const { backlog, acknowledged, clock } = start();
  backlog.add(reply("a1"), false);
  await clock.advance(5000);
  backlog.add(reply("a2"), true);
  expect(acknowledged).toEqual(["a2"]);
});

it("clears what an earlier run has left, without holding its own replies for that", async () => {
  const { backlog, acknowledged, clock } = start();
  backlog.hold(reply("a1"));
  backlog.add(reply("b1"), true);
  expect(acknowledged).toEqual(["b1"]);
  await clock.advance(10_000);
  expect(acknowledged).toEqual(["b1", "a1"]);
});

it("acknowledges everything when it closes, and nothing later", async () => {
  const { backlog, acknowledged, clock } = start();
  backlog.add(reply("a1"), false);
  await clock.advance(5000);
  backlog.add(reply("b1"), false);
  backlog.close();
  await clock.advance(10_000);
  expect(acknowledged).toEqual(["a1", "b1"]);
});
