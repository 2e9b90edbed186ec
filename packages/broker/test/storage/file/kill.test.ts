import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { createFolder } from "../../fixtures/folder.ts";
import { ledgerTexts, open, segmentsOf } from "./file-fixture.ts";

const PROGRAM = fileURLToPath(new URL("append-forever.ts", import.meta.url));
const ROUNDS = 5;

/** Kills the program after `count` confirmed appends. Returns the last confirmed entry of each ledger. */
async function runAndKill(folder: string, count: number): Promise<ReadonlyMap<number, number>> {
  const child = spawn(process.execPath, ["--import", "tsx", PROGRAM, folder], { stdio: ["ignore", "pipe", "pipe"] });
  let text = "";
  let lines = 0;
  let errors = "";
  child.stderr.on("data", (chunk: Buffer) => {
    errors += chunk.toString();
  });
  child.stdout.on("data", (chunk: Buffer) => {
    text += chunk.toString("latin1");
    lines += chunk.toString("latin1").split("\n").length - 1;
    if (lines >= count) child.kill("SIGKILL");
  });
  const [, signal] = (await once(child, "close")) as [number | null, string | null];
  expect(signal, errors).toBe("SIGKILL");
  const acknowledged = new Map<number, number>();
  for (const line of text.slice(0, text.lastIndexOf("\n")).split("\n")) {
    const [ledgerId, entryId] = line.split(" ").map(Number);
    if (ledgerId === undefined || entryId === undefined) continue;
    expect(entryId).toBe((acknowledged.get(ledgerId) ?? -1) + 1);
    acknowledged.set(ledgerId, entryId);
  }
  return acknowledged;
}

it("keeps every confirmed entry, in order, after SIGKILL", { timeout: 120_000 }, async () => {
  const folder = createFolder();
  const all = new Map<number, number>();
  for (let round = 0; round < ROUNDS; round++) {
    const acknowledged = await runAndKill(folder, 200 + Math.floor(Math.random() * 4000));
    for (const [ledgerId, entryId] of acknowledged) all.set(ledgerId, entryId);
    const storage = await open(folder);
    for (const [ledgerId, last] of all) {
      const texts = ledgerTexts(storage, ledgerId);
      expect(texts.length).toBeGreaterThan(last);
      expect(texts).toEqual(texts.map((_, i) => `${ledgerId}:${i}:${"x".repeat(i % 300)}`));
      expect(storage.metadata.get(`/ledgers/${ledgerId}`)).toBe(true);
    }
    await storage.close();
  }
  expect(segmentsOf(folder)[0]).not.toMatch(/0000000001$/);
});
