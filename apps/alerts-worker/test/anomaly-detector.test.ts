import type { Measurement } from "@pulsewire/messages";
import { expect, it } from "vitest";
import { AnomalyDetector } from "../src/anomaly-detector.ts";

const cpu = (value: number, host = "ada"): Measurement => ({ host, metric: "cpu", value, at: 0 });

function next(detector: AnomalyDetector, measurement: Measurement): string | undefined {
  const anomaly = detector.check(measurement);
  detector.learn(measurement);
  return anomaly;
}

/** Returns a detector trained on a minute of steady values. */
function trainedDetector(): AnomalyDetector {
  const detector = new AnomalyDetector();
  for (let second = 0; second < 60; second++) expect(next(detector, cpu(0.1 + 0.02 * (second % 3)))).toBeUndefined();
  return detector;
}

it("reports an anomaly once until the metric returns to normal", () => {
  const detector = trainedDetector();
  expect(next(detector, cpu(0.9))).toBe("CPU is 90 %, recent average 12 %");
  expect(next(detector, cpu(0.9))).toBeUndefined();
  for (let second = 0; second < 120; second++) expect(next(detector, cpu(0.1))).toBeUndefined();
  expect(next(detector, cpu(0.9))).toContain("CPU is 90 %");
});

it("reports nothing during warm-up", () => {
  expect(next(trainedDetector(), cpu(0.9, "grace"))).toBeUndefined();
});

it("adapts to a new baseline", () => {
  const detector = trainedDetector();
  next(detector, cpu(0.6));
  for (let second = 0; second < 300; second++) next(detector, cpu(0.6));
  expect(next(detector, cpu(0.62))).toBeUndefined();
  expect(next(detector, cpu(0.05))).toContain("recent average 60 %");
});
