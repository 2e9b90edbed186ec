// The official client settles each receive, and calls each listener, in a callback of its own. Programs rely on that:
// code that awaits only settled promises finishes with one message before any other message is delivered.
import { AlreadyClosedError, type Consumer, type PulsarClient, type Reader } from "@pulsewire/client";
import { ownCallback } from "./own-callback.ts";

export type Source = Consumer<Uint8Array> | Reader<Uint8Array>;

/**
 * Settles like `outcome`, but in a callback of its own. Outcomes keep their order, so a seek that passes through here
 * resolves after every message from the old position.
 */
export async function inOwnTurn<T>(outcome: Promise<T>): Promise<T> {
  try {
    return await outcome;
  } finally {
    await ownCallback();
  }
}

/**
 * Like {@link inOwnTurn}, but rejects if the consumer closed meanwhile, because the program could not acknowledge what
 * it receives. The broker redelivers those messages.
 */
export async function receivedInOwnTurn<T>(consumer: Consumer<Uint8Array>, receiving: Promise<T>): Promise<T> {
  const received = await inOwnTurn(receiving);
  if (isClosed(consumer)) throw new AlreadyClosedError("the consumer is closed", { topic: consumer.topic });
  return received;
}

/** Waits for a listener's turn, and resolves with whether it may still start. */
export async function untilListenerTurn(client: PulsarClient, source: Source): Promise<boolean> {
  await ownCallback();
  // A closing client stops its listeners before it closes their consumers.
  return client.state === "open" && !isClosed(source);
}

function isClosed({ state }: Source): boolean {
  return state === "closing" || state === "closed";
}
