import { silentLogger, systemClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { OperatorLog } from "../../src/faults/operator-log.ts";
import { ProbeAnswers } from "../../src/readiness/probe-answers.ts";

function createProbe() {
  const lines: string[] = [];
  const time = { nowMs: 0 };
  const clock = { ...systemClock, monotonicNow: () => time.nowMs };
  const log = new OperatorLog("the probe", { ...silentLogger, warn: (text) => void lines.push(text) }, clock);
  return { lines, time, probe: new ProbeAnswers("not ready", log, clock) };
}

it("answers with each code once, and logs the reasons when they change", () => {
  const { probe, lines } = createProbe();
  const [a, b] = [
    { code: "AUTHORIZATION", text: "a" },
    { code: "AUTHORIZATION", text: "b" },
  ];
  const answers = [[a, b, a], [a, b], [b], [], [b]].map((reasons) => probe.answer(reasons).join());
  expect(answers).toEqual([a.code, a.code, a.code, "", a.code]);
  expect(lines).toEqual(["not ready: a; b", "not ready: b", "not ready: b"]);
});

it.each(["UNCHECKED", "STARTING"])("logs %s only after 5 seconds", (code) => {
  const { probe, lines, time } = createProbe();
  const linesAt = (nowMs: number): number => {
    time.nowMs = nowMs;
    probe.answer([{ code, text: "orders" }]);
    return lines.length;
  };
  expect([1000, 5999, 6000, 7000].map(linesAt)).toEqual([0, 0, 1, 1]);
});

it("logs a lasting reason that the limit on repeats has dropped", () => {
  const { probe, lines, time } = createProbe();
  for (let i = 0; i < 10; i++) probe.answer([{ code: "CONNECT", text: `attempt ${i}` }]);
  const counts = [0, 59_999, 60_000, 60_001].map((nowMs) => {
    time.nowMs = nowMs;
    probe.answer([{ code: "AUTHORIZATION", text: "orders" }]);
    return lines.filter((line) => line === "not ready: orders").length;
  });
  expect(counts).toEqual([0, 0, 1, 1]);
});

it("logs the first 20 reasons, and counts the others", () => {
  const { probe, lines } = createProbe();
  probe.answer(Array.from({ length: 200 }, (_, i) => ({ code: "CANNOT_CONSUME", text: `shop-${i}` })));
  expect(lines).toEqual([expect.stringMatching(/^not ready: shop-0; .*; shop-19; and 180 more$/u)]);
});
