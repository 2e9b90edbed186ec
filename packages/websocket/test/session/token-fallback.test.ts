import { expect, it, onTestFinished, vi } from "vitest";
import { AuthenticationError } from "../../src/errors.ts";
import { resolveToken } from "../../src/session/token.ts";
import { TokenFallback } from "../../src/session/token-fallback.ts";

it("uses the previous token while the function is slow, until that token is refused", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  let count = 0;
  const tokens = new TokenFallback(() => new Promise((resolve) => setTimeout(resolve, 5000, `t${++count}`)));
  const tokenAfter = async (ms: number) => {
    const token = resolveToken(tokens.source);
    await vi.advanceTimersByTimeAsync(ms);
    return token;
  };
  expect([await tokenAfter(5000), await tokenAfter(1000), await tokenAfter(0)]).toEqual(["t1", "t1", "t1"]);
  tokens.onFailure(new AuthenticationError("expired"));
  expect(await tokenAfter(5000)).toBe("t3");
});
