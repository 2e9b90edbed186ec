import { silentLogger, systemClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { OperatorLog } from "../../src/faults/operator-log.ts";
import { ProbeAnswers } from "../../src/readiness/probe-answers.ts";

function createProbe() {
  const lines: string[] = [];
  const time = { nowMs: 0 };
  const log = new OperatorLog("the probe", { ...silentLogger, warn: (text) => void lines.push(text) });
  return { lines, time, probe: new ProbeAnswers("not ready", log, { ...systemClock, monotonicNow: () => time.nowMs }) };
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
