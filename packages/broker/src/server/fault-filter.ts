import type { FaultAction } from "../faults/fault-injector.ts";
import { type ServerErrorCode, ServerFailure } from "../server-failure.ts";
import type { Clock } from "../util/clock.ts";

/** Actions that a {@link FaultFilter} can take on a command. They never throw. */
export interface FilteredCommand {
  deliver(corrupt?: "payload" | "checksum"): void;
  refuse(failure: ServerFailure): void;
  closeConnection(): void;
}

/** Applies injected faults to one direction of a connection. */
export class FaultFilter {
  readonly #clock: Clock;
  #held: FilteredCommand | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether a swapped command is waiting for the next one. */
  get isHolding(): boolean {
    return this.#held !== undefined;
  }

  apply(action: FaultAction, command: FilteredCommand): void {
    switch (action.kind) {
      case "pass":
        command.deliver();
        break;
      case "duplicate":
        command.deliver();
        command.deliver();
        break;
      case "corrupt":
        command.deliver(action.what);
        break;
      case "refuse":
        // Tests may inject any error code, including unknown ones.
        command.refuse(new ServerFailure(action.serverError as ServerErrorCode, action.message));
        break;
      case "delay":
        this.#clock.setTimeout(() => command.deliver(), action.ms);
        return;
      case "swallow":
        return;
      case "close-connection":
        command.closeConnection();
        return;
      case "swap": {
        const overtaken = this.#held;
        this.#held = command;
        overtaken?.deliver();
        return;
      }
    }
    const held = this.#held;
    this.#held = undefined;
    held?.deliver();
  }
}
