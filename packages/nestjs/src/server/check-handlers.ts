import { isRecord, MAX_TIMER_MS } from "@pulsewire/protocol/internal";
import { type Check, checkNames, type OptionNames } from "../option-checks.ts";
import type { BatchOptions, PulsarHandlerOptions } from "./handler-options.ts";
import type { Registration } from "./plan-consumers.ts";

const BATCH: OptionNames<BatchOptions> = { maxMessages: true, maxWaitMs: true };
const FILTER: OptionNames<NonNullable<PulsarHandlerOptions["filter"]>> = { property: true, equals: true };

/** Validates per-handler options against the consumer's `ordering`. */
export function checkHandlers(handlers: readonly Registration[], ordering: string, check: Check): void {
  for (const { isEvent, options } of handlers) {
    const { name, filter, batch } = options;
    check(name === undefined || typeof name === "string", "name", name, "a string");
    for (const option of ["filter", "batch"] as const) {
      check(isEvent || options[option] === undefined, option, options[option], "omitted for request handlers");
    }
    if (filter !== undefined) checkFilter(filter, check);
    if (batch !== undefined) checkBatch(batch, check);
    check(batch === undefined || ordering === "none", "batch", batch, "omitted when ordering is set");
  }
  const requests = handlers.filter(({ isEvent }) => !isEvent).length;
  check(requests <= 1, "@MessagePattern", requests, "used on only one handler");
}

function checkFilter(filter: unknown, check: Check): void {
  checkNames(check, "filter", filter, FILTER);
  if (!isRecord(filter)) return;
  for (const part of ["property", "equals"]) {
    check(typeof filter[part] === "string", `filter.${part}`, filter[part], "a string");
  }
}

function checkBatch(batch: unknown, check: Check): void {
  checkNames(check, "batch", batch, BATCH);
  if (!isRecord(batch)) return;
  const { maxMessages, maxWaitMs = 1 } = batch;
  check(isCount(maxMessages), "batch.maxMessages", maxMessages, `an integer from 1 to ${MAX_TIMER_MS}`);
  check(isCount(maxWaitMs), "batch.maxWaitMs", maxWaitMs, `an integer from 1 to ${MAX_TIMER_MS}`);
}

function isCount(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) >= 1 && Number(value) <= MAX_TIMER_MS;
}
