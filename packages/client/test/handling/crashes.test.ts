import { expect, it, vi } from "vitest";
import type { Job } from "../../src/handling/jobs/job.ts";
import type { RuleContext } from "../../src/handling/rule.ts";
import { type CrashRecord, CrashRecords, type Mark } from "../../src/handling/rules/crashes/crash-records.ts";
import { watchProcessEnd } from "../../src/handling/rules/crashes/process-end.ts";
import { RollCall } from "../../src/handling/rules/crashes/roll-call.ts";
import { SoloRuns } from "../../src/handling/rules/solo-runs.ts";
import type { Workload } from "../../src/handling/workload.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";

const record = (version: number, ...marks: Mark[]): CrashRecord => ({ process: "p", version, writtenAt: 0, marks });

it("keeps the marks that all copies of a process's latest record have, in any order", () => {
  const all = [record(1, "old|held"), record(2, "a|b|held", "c|running 1"), record(2, "a|b|held", "d|held")];
  for (const order of ["012", "021", "102", "120", "201", "210"]) {
    const records = new CrashRecords();
    for (const index of order + order) records.apply(all[Number(index)] as CrashRecord);
    expect(records.get("p")).toEqual(record(2, "a|b|held"));
    expect(["old", "a|b", "c", "d"].filter((entry) => records.activitiesOn(entry))).toEqual(["a|b"]);
  }
});

it("expires a record after 24 hours", () => {
  const records = new CrashRecords();
  records.apply(record(1, "a|held"));
  records.expire(86_400_000);
  expect(records.hasMarks).toBe(true);
  records.expire(86_400_001);
  expect(records.hasMarks).toBe(false);
});

it("delays an exit only during a call, and leaves no listener behind", () => {
  using wait = vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
  const before = process.listeners("exit");
  const calls: object[] = [];
  const workload = { calls } as Workload;
  watchProcessEnd(workload, true);
  const onExit = process.listeners("exit").find((listener) => !before.includes(listener));
  onExit?.(1);
  calls.push({});
  onExit?.(1);
  watchProcessEnd(workload, false);
  expect(wait.mock.calls.map((args) => args[3])).toEqual([150]);
  expect(process.listeners("exit")).toEqual(before);
});

it("blames no process and leaves no timer if it closes during a roll call", async () => {
  const clock = new ManualClock();
  const rollCall = new RollCall(clock);
  const silent = rollCall.findSilent(["p"], async () => rollCall.onAsked(rollCall.unasked), true);
  await reactions();
  expect(clock.pendingTimers).toBe(1);
  rollCall.close();
  expect(await silent).toEqual([]);
  expect(clock.pendingTimers).toBe(0);
});

it("leaves no timer if it stops while a job waits to run alone", async () => {
  const clock = new ManualClock();
  const runs = SoloRuns.of({}, clock);
  const context = { workload: { calls: [] }, commands: { runNext: () => {} } } as unknown as RuleContext;
  const rule = runs.ruleFor(context);
  const job = { state: "waiting" };
  rule.onPhase?.("running");
  runs.request(job as Job, context, Promise.resolve());
  await reactions();
  expect(clock.pendingTimers).toBe(1);
  job.state = "released";
  rule.onPhase?.("stopped");
  await reactions();
  expect(clock.pendingTimers).toBe(0);
});
