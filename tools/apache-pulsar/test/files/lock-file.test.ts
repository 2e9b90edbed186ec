import { access, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { Deadline } from "../../src/deadline.ts";
import { withLockFile } from "../../src/files/lock-file.ts";

let folder: string;
let file: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "lock-"));
  file = join(folder, "lock");
});
afterEach(async () => await rm(folder, { recursive: true, force: true }));
const deadline = (): Deadline => new Deadline("the test", {}, 10_000);

it("allows one holder at a time and calls onWait for the other", async () => {
  const events: string[] = [];
  let finish = (): void => undefined;
  let onLocked = (): void => undefined;
  const locked = new Promise<void>((resolve) => {
    onLocked = resolve;
  });
  const first = withLockFile(
    file,
    deadline(),
    () => undefined,
    async () => {
      await new Promise<void>((resolve) => {
        finish = resolve;
        onLocked();
      });
      events.push("first");
    },
  );
  // Otherwise the second call could get the lock first.
  await locked;
  const second = withLockFile(
    file,
    deadline(),
    () => {
      events.push("waiting");
      finish();
    },
    async () => events.push("second"),
  );
  await Promise.all([first, second]);
  expect(events).toEqual(["waiting", "first", "second"]);
});

it("takes over a dead process's lock", async () => {
  await writeFile(file, "999999999");
  expect(
    await withLockFile(
      file,
      deadline(),
      () => undefined,
      async () => await readFile(file, "utf8"),
    ),
  ).toBe(String(process.pid));
});

it("removes the lock when the work fails", async () => {
  const failing = withLockFile(
    file,
    deadline(),
    () => undefined,
    async () => await Promise.reject(new Error("no")),
  );
  await expect(failing).rejects.toThrow("no");
  await expect(access(file)).rejects.toMatchObject({ code: "ENOENT" });
});
