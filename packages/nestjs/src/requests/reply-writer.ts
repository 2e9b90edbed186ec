import { randomUUID } from "node:crypto";
import { type Producer, type ProducerMessage, PulsarError, type Schema } from "@pulsewire/client";
import {
  copyBytes,
  encodePayload,
  encodeReply,
  isInvalidValue,
  type Payload,
  PROPERTIES,
  type RunStatus,
  statusMessage,
} from "@pulsewire/client/internal";
import { formatJson } from "@pulsewire/protocol/internal";
import { messageOf } from "../reason-of.ts";

const LAST_ERROR: Readonly<Record<string, string>> = { [PROPERTIES.end]: "1", [PROPERTIES.error]: "1" };

/**
 * Sends a request's replies in order. Holds each value for one event loop turn so that the last can carry the end
 * marker, which lets most requests complete with a single reply.
 */
export class ReplyWriter {
  /** Names this call of the handler. A single reply needs no name. */
  run: string | undefined;
  readonly #producer: Producer<unknown>;
  readonly #id: string;
  readonly #maxPending: number;
  readonly #streamProperties: () => Readonly<Record<string, string>>;
  readonly #schema: Schema<unknown> | undefined;
  readonly #onInvalid: (error: unknown) => void;
  #hasEnded = false;
  #pending = 0;
  #held: Payload | undefined;
  /** Set when a value could not be sent. The caller gets this error as the final reply. */
  #broken: { readonly error: unknown } | undefined;
  #sequence = 0;
  /** The first send that failed. */
  #failure: { readonly error: unknown } | undefined;
  #onSettled: (() => void) | undefined;
  #timer: NodeJS.Immediate | undefined;

  /**
   * @param maxPending maximum replies awaiting a receipt
   * @param streamProperties returns the properties for a non-final reply
   * @param onInvalid gets the error of a value that cannot be encoded
   * @param schema validates the replies of a definition
   */
  constructor(
    producer: Producer<unknown>,
    id: string,
    maxPending: number,
    streamProperties: () => Readonly<Record<string, string>>,
    onInvalid: (error: unknown) => void,
    schema?: Schema<unknown>,
  ) {
    this.#onInvalid = onInvalid;
    this.#schema = schema;
    this.#producer = producer;
    this.#id = id;
    this.#maxPending = maxPending;
    this.#streamProperties = streamProperties;
  }

  get hasValues(): boolean {
    return this.#sequence > 0 || this.#held !== undefined;
  }

  /** Queues a value. Returns false once the stream has failed. */
  next(value: unknown): boolean {
    if (this.#broken !== undefined) return false;
    this.flush();
    if (this.#pending >= this.#maxPending) return this.#break(`too many pending replies (${this.#pending})`);
    try {
      this.#held = this.#schema === undefined ? encodePayload(copyBytes(value)) : encodeReply(value, this.#schema);
    } catch (error) {
      this.#onInvalid(error);
      if (this.#schema !== undefined && isInvalidValue(error)) return this.#break(`invalid reply: ${error.message}`);
      // The error may come from the application's getter or `toJSON`, so the caller must not see its text.
      return this.#break("failed to encode the reply");
    }
    clearImmediate(this.#timer);
    this.#timer = setImmediate(() => this.flush());
    return true;
  }

  #break(message: string): false {
    this.#broken = { error: { status: "error", message } };
    return false;
  }

  /** Ends the stream. Resolves once all replies are stored, and rejects if one was not. */
  end(): Promise<void> {
    if (this.#broken !== undefined) return this.fail(this.#broken.error);
    clearImmediate(this.#timer);
    const held = this.#held;
    this.#held = undefined;
    void this.#send(held ?? encodePayload(undefined), { [PROPERTIES.end]: "1" });
    return this.#stored();
  }

  /** Ends the stream with an error. Settles like {@link end}. */
  fail(error: unknown): Promise<void> {
    clearImmediate(this.#timer);
    this.flush();
    void this.#send(encodeError(error), LAST_ERROR);
    return this.#stored();
  }

  /** If a reply fails permanently (e.g. it is too large), sends an error so that the caller stops waiting. */
  async #stored(): Promise<void> {
    while (this.#pending > 0 && this.#failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#onSettled = resolve;
      });
    }
    if (this.#failure === undefined) return;
    const { error } = this.#failure;
    if (!PulsarError.isPulsarError(error) || error.retryable) throw error;
    await this.#send(encodeError({ status: "error", message: `failed to send a reply: ${error.message}` }), LAST_ERROR);
  }

  /** Never rejects: a status that is lost only delays the caller's error. */
  async sendStatus(status: RunStatus, controlTopic?: string): Promise<void> {
    // Nothing follows the last reply, and a run that the caller has not heard of can stop unnoticed.
    if (this.#hasEnded || (status === "stopped" && this.run === undefined)) return;
    this.run ??= randomUUID();
    await this.#producer
      .send(statusMessage(this.#id, this.run, status, { controlTopic, replies: this.#sequence }))
      .catch(() => {});
  }

  /** Sends the held value as a non-final reply. */
  flush(): void {
    const held = this.#held;
    this.#held = undefined;
    if (held !== undefined) void this.#send(held, this.#streamProperties());
  }

  #send({ value, properties }: Payload, marks: Readonly<Record<string, string>>): Promise<unknown> {
    const { kind, id, sequence } = PROPERTIES;
    this.#hasEnded = PROPERTIES.end in marks;
    // The key keeps a stream on one partition, and so in order.
    const key = this.#sequence === 0 && this.#hasEnded ? undefined : this.#id;
    const own: Record<string, string> = { [kind]: "rep", [id]: this.#id, [sequence]: String(this.#sequence++) };
    if (key !== undefined) this.run ??= randomUUID();
    if (this.run !== undefined) own[PROPERTIES.run] = this.run;
    const sent = this.#producer.send({ value, key, properties: Object.assign(own, properties, marks) });
    this.#pending += 1;
    sent.then(
      () => {
        this.#pending -= 1;
        this.#onSettled?.();
      },
      (error: unknown) => {
        this.#pending -= 1;
        // The caller drops replies that follow a gap.
        this.#break(`failed to send a reply: ${messageOf(error)}`);
        this.#failure ??= { error };
        this.#onSettled?.();
      },
    );
    return sent;
  }
}

/** Returns the only reply to a request whose handler cannot run. */
export function errorReply(id: string, message: string): ProducerMessage<unknown> {
  const properties = { [PROPERTIES.kind]: "rep", [PROPERTIES.id]: id, [PROPERTIES.sequence]: "0", ...LAST_ERROR };
  return { value: encodeError({ status: "error", message }).value, properties };
}

/**
 * Falls back to the error's message if it is not JSON-serializable. A part such as a Map is not refused, because the
 * caller would lose the other fields too.
 */
function encodeError(error: unknown): Payload {
  try {
    return encodePayload(error, formatJson);
  } catch {
    return encodePayload({ status: "error", message: messageOf(error) });
  }
}
