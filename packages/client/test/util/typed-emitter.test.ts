import { silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { reactions } from "./manual-clock.ts";

interface Events {
  readonly change: number;
}

it("calls listeners asynchronously and in order, skipping removed ones", async () => {
  const emitter = new TypedEmitter<Events>(silentLogger);
  const events: string[] = [];
  emitter.on("change", (value) => events.push(`first ${value}`));
  const leave = emitter.on("change", (value) => events.push(`second ${value}`));
  emitter.on("change", (value) => events.push(`third ${value}`));
  emitter.emit("change", 1);
  leave();
  expect(events).toEqual([]);
  await reactions();
  expect(events).toEqual(["first 1", "third 1"]);
});

it("logs a listener's exception or rejection and still calls the others", async () => {
  const errors: unknown[] = [];
  const emitter = new TypedEmitter<Events>({
    ...silentLogger,
    error: (_message, fields) => errors.push(fields?.["error"]),
  });
  const events: number[] = [];
  emitter.on("change", () => {
    throw new Error("thrown");
  });
  emitter.on("change", () => Promise.reject(new Error("rejected")));
  emitter.on("change", (value) => events.push(value));
  emitter.emit("change", 1);
  await reactions();
  expect(errors).toMatchObject([{ message: "thrown" }, { message: "rejected" }]);
  expect(events).toEqual([1]);
});

it("reports whether an event has listeners", () => {
  const emitter = new TypedEmitter<Events>(silentLogger);
  expect(emitter.hasListeners("change")).toBe(false);
  const leave = emitter.on("change", () => {});
  expect(emitter.hasListeners("change")).toBe(true);
  leave();
  expect(emitter.hasListeners("change")).toBe(false);
});
