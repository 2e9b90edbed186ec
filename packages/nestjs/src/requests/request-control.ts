import { PROPERTIES } from "@pulsewire/client/internal";
import type { ControlTopic } from "./control-topic.ts";

type Properties = Readonly<Record<string, string>>;

/** Listens for a caller's messages about one request: on the control topic, or else on the caller's reply topic. */
export class RequestControl {
  current: ControlTopic;
  readonly #id: string;
  readonly #listener: (properties: Properties) => void;
  /** The reply topic, while it can still replace a control topic that the broker refuses. */
  #substitute: string | undefined;
  #release: (() => void) | undefined;
  #unlisten: (() => void) | undefined;

  constructor(control: ControlTopic, request: Properties, listener: (properties: Properties) => void) {
    this.current = control;
    this.#id = request[PROPERTIES.id] ?? "";
    this.#listener = listener;
    if (request[PROPERTIES.cancelViaReply] !== undefined) this.#substitute = request[PROPERTIES.replyTo];
  }

  /** Subscribes in the background. Returns the topic to name to the caller, once it is ready. */
  open(): string | undefined {
    void this.current.open();
    if (this.current.isRefused && this.#substitute !== undefined) {
      this.#unlisten?.();
      this.#unlisten = undefined;
      ({ control: this.current, release: this.#release } = this.current.substitute(this.#substitute));
      this.#substitute = undefined;
      void this.current.open();
    }
    this.#unlisten ??= this.current.listen(this.#id, ({ properties }) => this.#listener(properties));
    return this.current.isReady ? this.current.topic : undefined;
  }

  close(): void {
    this.#unlisten?.();
    this.#release?.();
  }
}
