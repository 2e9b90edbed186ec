import { RpcException } from "@nestjs/microservices";
import { type Control, controlOf, pauseControl, withControl } from "@pulsewire/client/internal";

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

/**
 * Throw to pause the message's topic on this instance, and then run the message again. Uses no attempt. If a request
 * cannot wait that long, its caller gets this error at once, and nothing is paused.
 *
 * The rules of `RateLimitedError` apply, but a request's caller can see this exception's reason. With either error:
 *
 * - If an event has several handlers, all of them pause. The attempt does not count, even if another one has failed.
 * - With `ackMode: "manual"`, the message runs again unless it is already settled.
 * - With `transactional`, the transaction is aborted before the pause.
 * - With `atMostOnce`, a request's caller always gets the error at once.
 */
export class PulsarRateLimitedException extends ControlException {
  /** @param delayMs the pause, which is kept between 100 ms and an hour. 5 seconds if missing, NaN, 0 or negative. */
  constructor(reason: string, delayMs?: number) {
    super(reason, pauseControl("PulsarRateLimitedException", delayMs));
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
