import { TooCostlyError } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import type { PulsarError } from "../../src/errors.ts";
import { bodyOfProblem, problemOfError } from "../../src/http/problem.ts";
import { RequestFailedError } from "../../src/requests/request-failed-error.ts";
import { decodeReply } from "../../src/requests/wire/defined-payload.ts";

it("gives the same response to a reply beyond the validation limit, from a proxy or a caller", async () => {
  const tooCostly = (): never => {
    throw new TooCostlyError("the limit is 5 bytes", []);
  };
  const schema = { info: undefined, encode: tooCostly, decode: tooCostly };
  const fromProxy = (await Promise.resolve()
    .then(() => decodeReply(undefined, schema, "prices"))
    .catch((error: unknown) => error)) as PulsarError;
  const [proxy, caller] = [fromProxy, new RequestFailedError("prices", fromProxy)]
    .map(problemOfError)
    .map((problem) => problem && bodyOfProblem(problem));
  expect(proxy).toEqual(caller);
  expect(proxy).toMatchObject({ status: 502, detail: "Another service could not answer the request." });
});
