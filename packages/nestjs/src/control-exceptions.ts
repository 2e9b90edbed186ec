import { RpcException } from "@nestjs/microservices";
import { type Control, controlOf, withControl } from "@pulsewire/client/internal";

/** Carries a `Control` through Nest's exception filters. The sender of a request sees the message. */
abstract class ControlException extends RpcException {
  constructor(message: string, control: Control) {
    super(message);
    withControl(this, control);
  }

  /** Returns a plain object, because some Nest versions replace exceptions with "Internal server error". */
  override getError(): object {
    return withControl({ status: "error", message: this.message }, controlOf(this));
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
    super(reason, { kind: "deadLetter" });
  }
}

/** Throw to acknowledge the message without processing it. */
export class PulsarSkipException extends ControlException {
  constructor(reason: string = "skipped") {
    super(reason, { kind: "skip" });
  }
}
