import { setTimeout } from "node:timers/promises";

/** Retries an assertion until it passes. Throws its last error on timeout. */
export async function eventually(assertion: () => Promise<void>, timeoutMs = 20_000): Promise<void> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    try {
      await assertion();
      return;
    } catch (error) {
      if (performance.now() > end) throw error;
    }
    await setTimeout(50);
  }
}
