import { InvalidConfigurationError } from "@pulsewire/client";
import { invalidOption } from "@pulsewire/protocol/internal";
import { describeNames } from "../options/configure-handlers.ts";

/**
 * - `running`: it receives messages.
 * - `waiting`: for the application to start, for the broker, or for a handler that shares its topic and subscription.
 * - `paused`: until `resume()`.
 * - `stopped`: until `start()`, or permanently after shutdown.
 * - `disabled`: by `enabled: false`.
 * - `failed`: one of its consumers has failed permanently.
 */
export type PulsarHandlerState = "running" | "waiting" | "paused" | "stopped" | "disabled" | "failed";

/**
 * Controls one handler in this instance. While it is paused or stopped, the other handlers with the same topic and
 * subscription wait too, because they share its messages.
 */
export interface PulsarHandlerControl {
  readonly name: string;
  readonly state: PulsarHandlerState;

  /**
   * Starts a handler that has `autoStart: false`, and resolves once it has subscribed. If that fails, the handler stays
   * stopped and the call can be repeated. Before the server listens, it resolves at once, and `listen()` subscribes.
   * Rejects with NotAllowedError if the handler is disabled, and with AlreadyClosedError once shutdown has begun.
   */
  start(): Promise<void>;

  /**
   * Starts no more calls, including retries. After a second, once running calls have ended, the instance leaves the
   * subscription so that others get its messages. It stays for `broadcast`, `ackMode: "manual"`, Exclusive
   * subscriptions, topic patterns and non-persistent topics.
   *
   * A partly handled batch may be redelivered after it leaves.
   */
  pause(): void;

  /** Continues after {@link pause}, subscribing again if necessary. */
  resume(): void;
}

/** Finds handlers by name. Inject it with `PulsarModule`, or use `server.handlers`. */
export class PulsarHandlers {
  readonly #list: () => readonly PulsarHandlerControl[];

  constructor(list: () => readonly PulsarHandlerControl[]) {
    this.#list = list;
  }

  /** Returns the named handlers. Nest registers them after it has created the providers, so a constructor sees none. */
  list(): readonly PulsarHandlerControl[] {
    return this.#list();
  }

  /**
   * @param name the handler's `name` option, which defaults to the class and method: `Orders.store`
   * @throws InvalidConfigurationError if no handler has the name, or several servers have it
   */
  get(name: string): PulsarHandlerControl {
    const all = this.list();
    const [found, other] = all.filter((handler) => handler.name === name);
    if (found !== undefined && other === undefined) return found;
    const expected =
      found === undefined
        ? describeNames(all.map((handler) => handler.name))
        : "a handler of only one server (use server.handlers instead)";
    throw new InvalidConfigurationError("handler name", [invalidOption("name", name, expected)]);
  }
}
