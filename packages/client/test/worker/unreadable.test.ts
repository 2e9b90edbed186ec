import { expect, it, onTestFinished, vi } from "vitest";
import { createWorker } from "../../src/worker/consumer-worker.ts";
import { planWorker } from "../../src/worker/worker-options.ts";
import { chunk, single } from "../consumer/entries.ts";
import { TopicsFixture } from "../consumer/multi-topics/topics-fixture.ts";
import { outcome } from "../test-kit.ts";

const ENTRIES = {
  "too large an entry": single(0, "x", { metadata: { compression: 1, uncompressedSize: 2 ** 30 } }),
  "an invalid chunk": chunk(0, "u", 0, ["x", "y"], { metadata: { totalChunkMsgSize: -1 } }),
};

for (const [kind, entry] of Object.entries(ENTRIES)) {
  it.each([
    ["its topic", "t", "PULSEWIRE_WORKER_ERROR"],
    ["a retry topic from earlier options", "t-s-RETRY", "PULSEWIRE_SKIPPED_MESSAGE"],
  ])(`prints ${kind} on %s once`, async (_, topic, code) => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const fixture = new TopicsFixture();
    // The worker leaves an empty retry topic.
    fixture.prepare = (_, { answers }) => answers.set("CONSUMER_STATS", () => ({ msgBacklog: 1 }));
    const plan = planWorker({ topic: "t", subscription: "s", retry: { mode: "nack" }, handler() {} });
    const worker = await createWorker(plan, fixture.context, new AbortController().signal, {} as never);
    onTestFinished(() => worker.close());
    await outcome(Promise.resolve());
    await fixture.clock.advance(0);
    await outcome(Promise.resolve());
    fixture.of(topic).deliver(entry);
    await outcome(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("entry 1:0"), expect.objectContaining({ code })]]);
  });
}
