// Runs the simulation until a program breaks the model, and does not shrink that program.
// biome-ignore-all assist/source/organizeImports: the timers must be replaced first
import "../simulation/simulate.ts";
import fc from "fast-check";
import { EXAMPLES } from "../model/deployment/examples.ts";

fc.configureGlobal({ endOnFailure: true });
// A fault can lead an example past its situation, which does not show that the model would catch it.
for (const example of Object.values(EXAMPLES)) Object.assign(example, { reaches: /^/ });
await import("../simulation/check.ts");
