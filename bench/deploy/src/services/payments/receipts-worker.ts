import { setTimeout as sleep } from "node:timers/promises";
import type { WorkerOptions } from "@pulsewire/client";
import { MAX_CRASHES, type PaymentKey, type Update } from "../contract.ts";
import { store } from "../store.ts";
import { receipts } from "./definitions.ts";

/** A process that is killed within 100 ms of a delivery may go uncounted. */
const CRASH_DELAY_MS = 200;

export const receiptsWorker: WorkerOptions<Update, Update, typeof receipts> & { readonly allowNull?: false } = {
  topic: receipts,
  subscription: "mailer",
  retry: { maxAttempts: 2 },
  maxCrashes: MAX_CRASHES,
  handler: (receipt, { attempt }) => store("receipts", receipt, () => mail(receipt.key as PaymentKey, attempt)),
};

async function mail(key: PaymentKey, attempt: number): Promise<void> {
  if (key === "always-fails") throw new Error("no such address");
  if (key === "fails-once" && attempt === 1) throw new Error("the mail server is busy");
  if (key === "crashes") {
    await sleep(CRASH_DELAY_MS);
    process.kill(process.pid, "SIGKILL");
  }
}
