import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { FaultAction } from "../../src/faults/fault-injector.ts";
import { startFixture } from "./listener-fixture.ts";

const TOPIC = "persistent://public/default/t";
const lookup = (requestId: number) => ({ topic: TOPIC, requestId });

/** Applies `action` to the first command of a type and passes all others. */
function first(type: string, action: FaultAction): (type: string) => FaultAction {
  let isDone = false;
  return (other) => {
    if (isDone || other !== type) return { kind: "pass" };
    isDone = true;
    return action;
  };
}

describe("fault injection", () => {
  it.each<[string, FaultAction, number[]]>([
    ["swallows a request", { kind: "swallow" }, [2, 3]],
    ["duplicates a request", { kind: "duplicate" }, [1, 1, 2, 3]],
    ["swaps a request with the next one", { kind: "swap" }, [2, 1, 3]],
  ])("%s", async (_what, action, answers) => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    fake.faults.isArmed = true;
    fake.faults.onIncoming = first("LOOKUP", action);
    for (const requestId of [1, 2, 3]) faulty.send("LOOKUP", lookup(requestId));
    for (const requestId of answers) expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(requestId);
    await faulty.settled();
  });

  it.each<[string, FaultAction, number[]]>([
    ["swallows a response", { kind: "swallow" }, [2, 3]],
    ["duplicates a response", { kind: "duplicate" }, [1, 1, 2, 3]],
    ["swaps a response with the next one", { kind: "swap" }, [2, 1, 3]],
  ])("%s", async (_what, action, answers) => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    fake.faults.isArmed = true;
    fake.faults.onOutgoing = first("LOOKUP_RESPONSE", action);
    for (const requestId of [1, 2, 3]) faulty.send("LOOKUP", lookup(requestId));
    for (const requestId of answers) expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(requestId);
    await faulty.settled();
  });

  it("releases a swapped command even after the injector is disarmed", async () => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    fake.faults.isArmed = true;
    let hasArrived = false;
    fake.faults.onIncoming = () => {
      hasArrived = true;
      return { kind: "swap" };
    };
    faulty.send("LOOKUP", lookup(1));
    await expect.poll(() => hasArrived).toBe(true);
    fake.faults.isArmed = false;
    fake.faults.onIncoming = () => ({ kind: "pass" });
    faulty.send("LOOKUP", lookup(2));
    expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(2);
    expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(1);
  });

  it("delays a command by the broker's clock while others pass", async () => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    fake.faults.isArmed = true;
    fake.faults.onIncoming = first("LOOKUP", { kind: "delay", ms: 1000 });
    faulty.send("LOOKUP", lookup(1));
    faulty.send("LOOKUP", lookup(2));
    expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(2);
    await faulty.settled();
    fake.clock.advance(1000);
    expect((await faulty.expect("LOOKUP_RESPONSE")).requestId).toBe(1);
  });

  it("rejects a request or replaces its response with the matching error command", async () => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    const error = { serverError: ServerError.TooManyRequests, message: "by a switch" };
    fake.faults.isArmed = true;
    fake.faults.onIncoming = first("LOOKUP", { kind: "refuse", ...error });
    const refused = await faulty.request("LOOKUP", lookup(1), "LOOKUP_RESPONSE");
    expect(refused).toMatchObject({ requestId: 1, error: ServerError.TooManyRequests, message: "by a switch" });
    await faulty.request("LOOKUP", lookup(2), "LOOKUP_RESPONSE");
    fake.faults.onOutgoing = first("SUCCESS", { kind: "refuse", ...error });
    const answer = await faulty.request("CLOSE_PRODUCER", { producerId: 9, requestId: 3 }, "ERROR");
    expect(answer).toMatchObject({ requestId: 3, error: ServerError.TooManyRequests });
  });

  it("corrupts the checksum or the payload of a SEND in a copy", async () => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    await faulty.request("LOOKUP", lookup(1), "LOOKUP_RESPONSE");
    await faulty.request("PRODUCER", { topic: TOPIC, producerId: 1, requestId: 2 }, "PRODUCER_SUCCESS");
    const part = Buffer.from("0e01aabbccdd0000000061", "hex");
    fake.faults.isArmed = true;
    for (const what of ["checksum", "payload"] as const) {
      fake.faults.onIncoming = first("SEND", { kind: "corrupt", what });
      faulty.send("SEND", { producerId: 1, sequenceId: 0 }, part);
      await faulty.expect("SEND_RECEIPT");
    }
    const [topic] = fake.topics.values();
    const bytes = topic?.producers[0]?.published.map((each) => each.bytes.toString("hex"));
    expect(bytes).toEqual(["0e0155bbccdd0000000061", "0e01aabbccdd000000009e"]);
  });

  it("cuts a connection", async () => {
    const { fake, client } = await startFixture();
    const faulty = await client();
    fake.faults.isArmed = true;
    fake.faults.onIncoming = first("LOOKUP", { kind: "close-connection" });
    faulty.send("LOOKUP", lookup(1));
    await faulty.closed;
    expect(fake.closeReasons).toEqual(["closed by an injected fault"]);
  });

  it("neither reads nor writes while a connection is stalled, and loses nothing", async () => {
    const { fake, client, listener } = await startFixture({ config: { keepAliveIntervalMs: 250 } });
    const stalled = await client();
    fake.faults.isArmed = true;
    fake.faults.stalled = true;
    stalled.send("LOOKUP", lookup(1));
    stalled.send("LOOKUP", lookup(2));
    const [connection] = listener.connections;
    // Spans several keep-alive intervals: a stalled client must not be treated as dead.
    await new Promise((resolve) => setTimeout(resolve, 800));
    expect(stalled.received).toEqual([]);
    fake.faults.stalled = false;
    fake.faults.change();
    expect((await stalled.expect("LOOKUP_RESPONSE")).requestId).toBe(1);
    expect((await stalled.expect("LOOKUP_RESPONSE")).requestId).toBe(2);
    expect(connection?.isOpen).toBe(true);
  });
});
