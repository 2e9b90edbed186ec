import { test } from "vitest";
import { checkRequirements, isStrict } from "../../src/requirements/check-requirements.ts";

const { problems } = isStrict() ? { problems: [] } : await checkRequirements();

/** Declares a test that is skipped without Java or Maven, except in strict mode. */
export function it(title: string, body: () => unknown): void {
  if (problems.length === 0) test(title, body);
  else test.skip(`${title} (skipped: ${problems.join(" ")})`, body);
}
