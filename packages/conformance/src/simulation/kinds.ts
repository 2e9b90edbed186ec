import type fc from "fast-check";
import { type Deployment, deployments } from "../model/deployment/program.ts";
import { at } from "../model/instance.ts";
import { anyProgram, type Program } from "../model/program.ts";
import { themedProgram } from "../model/themes.ts";
import { simulatedPrograms } from "../model/valid-programs.ts";

const kinds: fc.Arbitrary<Program | Deployment>[] = [
  simulatedPrograms(anyProgram),
  simulatedPrograms(themedProgram),
  deployments(),
];

/** Seeds take turns: a random program, a themed one and a deployment. */
export const programsOf = (seed: number): fc.Arbitrary<Program | Deployment> => at(kinds, seed);
