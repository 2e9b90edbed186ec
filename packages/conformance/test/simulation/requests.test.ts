import { it } from "vitest";
import { simulateRequests } from "./simulate-requests.ts";

// The planted faults rely on the single seeds, so choose them again after a change to the scenarios.
it("keeps the guarantees of requests", () => simulateRequests("0-11,37,52,61,122"));
