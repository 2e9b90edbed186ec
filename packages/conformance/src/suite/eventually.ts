import { setTimeout } from "node:timers/promises";

/** Retries an assertion until it passes. Throws its last error on timeout. */
export async function eventually(show: () => Promise<void>, timeoutMs = 20_000): Promise<void> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    try {
      await show();
      return;
    } catch (error) {
      if (performance.now() > end) throw error;
    }
    await setTimeout(50);
  }
}
