import type fc from "fast-check";
import { type Deployment, deployments, groupedDeployments } from "../model/deployment/program.ts";
import { at } from "../model/instance.ts";
import { anyProgram, type Program } from "../model/program.ts";
import { themedProgram } from "../model/themes.ts";
import { simulatedPrograms } from "../model/valid-programs.ts";

const kinds: fc.Arbitrary<Program | Deployment>[] = [
  simulatedPrograms(anyProgram),
  simulatedPrograms(themedProgram),
  deployments(),
];

const grouped = groupedDeployments();

/** Planted faults rely on the programs of the lower seeds. */
const FIRST_GROUPED_SEED = 480;

/** Seeds take turns: a random program, a themed one and a deployment. Every second deployment can have key groups. */
export const programsOf = (seed: number): fc.Arbitrary<Program | Deployment> =>
  seed >= FIRST_GROUPED_SEED && seed % 6 === 5 ? grouped : at(kinds, seed);
