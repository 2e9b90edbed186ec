// @module-tag long
import { it } from "vitest";
import { simulateRequests } from "./simulate-requests.ts";

const options = { timeout: 1_800_000 };

it("keeps the guarantees of requests for more seeds", options, () => simulateRequests("0-999"));

it("keeps them with callers and services of the last release", options, () => simulateRequests("0-499", "--older"));
