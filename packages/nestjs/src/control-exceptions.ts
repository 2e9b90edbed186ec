import { RpcException } from "@nestjs/microservices";

const BRAND: unique symbol = Symbol.for("pulsewire.nestjs.control");

/** A settlement that a handler requests by throwing. */
export type Control =
  | { readonly kind: "retry"; readonly delayMs: number | undefined }
  | { readonly kind: "deadLetter"; readonly reason: string }
  | { readonly kind: "skip" };

/** Carries a `Control` through Nest's exception filters. The sender of a request sees the message. */
abstract class ControlException extends RpcException {
  constructor(message: string, control: Control) {
    super(message);
    Object.defineProperty(this, BRAND, { value: control });
  }

  /** Returns a plain object, because some Nest versions replace exceptions with "Internal server error". */
  override getError(): object {
    const error = { status: "error", message: this.message };
    return Object.defineProperty(error, BRAND, { value: controlOf(this) });
  }
}

/** Throw to retry the message. Counts as an attempt; a request gets no reply yet. */
export class PulsarRetriableException extends ControlException {
  /** @param delayMs retry delay. Defaults to the retry backoff. */
  constructor(message: string, delayMs?: number) {
    super(message, { kind: "retry", delayMs });
  }
}

/** Throw to send the message to the dead letter topic without retrying. */
export class PulsarDeadLetterException extends ControlException {
  constructor(reason: string) {
    super(reason, { kind: "deadLetter", reason });
  }
}

/** Throw to acknowledge the message without processing it. */
export class PulsarSkipException extends ControlException {
  constructor(reason: string = "skipped") {
    super(reason, { kind: "skip" });
  }
}

/** Returns the `Control` carried by an error, if any. */
export function controlOf(error: unknown): Control | undefined {
  if (typeof error !== "object" || error === null || !(BRAND in error)) return undefined;
  return (error as { readonly [BRAND]: Control })[BRAND];
}
