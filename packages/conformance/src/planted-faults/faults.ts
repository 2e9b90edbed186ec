import type { Fault } from "./fault.ts";
import { RECEIVING_FAULTS } from "./receiving-faults.ts";
import { REQUEST_FAULTS } from "./request-faults.ts";
import { SIMULATION_FAULTS } from "./simulation-faults.ts";
import { STREAM_FAULTS } from "./stream-faults.ts";
import { TEST_FAULTS } from "./test-faults.ts";

export const FAULTS: readonly Fault[] = [
  ...SIMULATION_FAULTS,
  ...TEST_FAULTS,
  ...STREAM_FAULTS,
  ...RECEIVING_FAULTS,
  ...REQUEST_FAULTS,
];
