import "reflect-metadata";
import type { Alert, Measurement } from "@pulsewire/messages";
import { expect, it } from "vitest";
import type { Alerts } from "../src/alerts.ts";
import { TelemetryController } from "../src/telemetry.controller.ts";

it("raises the alert on retry if publishing it failed", async () => {
  const raised: Alert[] = [];
  let isStored = false;
  const alerts: Pick<Alerts, "raise" | "raised"> = {
    raised: 0,
    raise: async (alert) => {
      if (!isStored) throw new Error("the topic is full");
      raised.push(alert);
    },
  };
  const controller = new TelemetryController(alerts as Alerts);
  const cpu = (value: number): Measurement => ({ host: "ada", metric: "cpu", value, at: 0 });
  for (let second = 0; second < 60; second++) await controller.onMeasurement(cpu(0.1));
  await expect(controller.onMeasurement(cpu(0.9))).rejects.toThrow("the topic is full");
  isStored = true;
  await controller.onMeasurement(cpu(0.9));
  expect(raised).toEqual([{ host: "ada", text: "CPU is 90 %, recent average 10 %", at: 0 }]);
});
