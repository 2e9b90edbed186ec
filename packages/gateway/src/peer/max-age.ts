import { MAX_AGE_CLOSE_CODE } from "@pulsewire/protocol/internal";
import type { SessionHandler } from "../handlers/session-handler.ts";
import type { Peer } from "./peer.ts";

/** How long delivery may pause for a consumer's outstanding acknowledgements. */
const MAX_ACK_WAIT_MS = 10_000;
/** The default send timeout. */
const MAX_RECEIPT_WAIT_MS = 30_000;

/**
 * Ends a session by its maximum age, so that the client reconnects and is authorized again. Work stops at a random 80 to
 * 90% of the age, which spreads the reconnects and leaves time to finish what is in progress.
 *
 * @returns a function that cancels the timers
 */
export function limitAge(peer: Peer, handler: SessionHandler, maxAgeMs: number): () => void {
  const stopMs = Math.floor(maxAgeMs * (0.8 + 0.1 * Math.random()));
  const end = (): void => peer.end(MAX_AGE_CLOSE_CODE, "the session reached its maximum age: reconnect");
  let timer = setTimeout(() => {
    // A stopped producer publishes nothing more, so it may outlive the age. A missing receipt would cause a duplicate.
    const waitMs = handler.kind === "producer" ? MAX_RECEIPT_WAIT_MS : Math.min(maxAgeMs - stopMs, MAX_ACK_WAIT_MS);
    timer = setTimeout(end, waitMs).unref();
    void handler.stop().then(end);
  }, stopMs).unref();
  return () => clearTimeout(timer);
}
