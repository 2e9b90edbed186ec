import type { Calls } from "./calls.ts";
import type { Environment } from "./environment.ts";
import type { Model } from "./model.ts";
import type { Program } from "./program.ts";
import type { UserCode } from "./user-code.ts";

/** The state that all parts of a running program share. */
export interface Context {
  readonly program: Program;
  readonly environment: Environment;
  /** The full name of the program's main topic. The names of its other topics add a suffix. */
  readonly topic: string;
  readonly model: Model;
  readonly calls: Calls;
  readonly userCode: UserCode;
  /** Aborts when the program has failed or ended. */
  readonly ended: AbortSignal;
  readonly log: (event: string) => void;
  readonly fail: (error: unknown) => void;
  /** Fails the program if `assertion` throws. For callbacks whose caller would swallow the error. */
  readonly check: (assertion: () => void) => void;
}
