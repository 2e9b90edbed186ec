import type { AsyncResource } from "node:async_hooks";
import type { Timer } from "@pulsewire/protocol/internal";
import type { ReceivedEntry, ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import type { HandlerDiagnostics } from "../../monitoring/channels.ts";
import type { RunningCall } from "../calls/running-call.ts";
import type { HeldEntry } from "./held-entry.ts";

/** The time and route of a job's next attempt. */
export interface Retry {
  readonly dueAtMs: number;
  /** Whether the job runs again in this process, is copied to the retry topic, or is negatively acknowledged. */
  readonly via: "process" | "retryTopic" | "nack";
  /**
   * Set while the failure may be the start of an outage. Resolves with true once the retry may go to the broker, or
   * with false if it must stay in this process.
   */
  readonly confirmation?: Promise<boolean> | undefined;
}

/**
 * A message that the scheduler is working on, from when it leaves the receiver queue until the scheduler releases it.
 * To settle a job is to acknowledge its message, copy it to the retry or dead letter topic, or leave it to the broker.
 *
 * `state`, `retry` and `isSettled` are independent, because a NestJS handler can settle its message while it runs, or
 * after the job is released.
 */
export class Job {
  readonly entry: HeldEntry;
  /** The key or partition whose jobs run one at a time, in order. Undefined if the job need not wait for others. */
  readonly lane: unknown;

  // Only `JobFlow` writes these.

  state: "waiting" | "running" | "delayed" | "settling" | "released" = "waiting";
  /** The message passed to the handler. An interceptor may have replaced it. */
  message: Message<unknown>;
  /** The async context that interceptors have left for the handler. */
  scope: AsyncResource | undefined;
  /** The timer that ends the `delayed` state. */
  timer: Timer | undefined;
  /** A later delivery of the same message, which waits for this job's result. */
  redelivery: Job | undefined;

  // The message's progress. `Settlement` advances it, `AttemptHistory` restores it, and a rule may refund an attempt.

  /** The message as the consumer received it. */
  received: ReceivedMessage<unknown>;
  /** The number of the running attempt, or else of the next one. 0 until the job is first in its lane. */
  attempt = 0;
  /** How often another call was planned. Unlike `attempt`, this also counts failures in an outage. */
  retries = 0;
  /** The next attempt, from a failure until `JobFlow` starts that attempt. */
  retry: Retry | undefined;
  /** Whether the message is acknowledged, copied or left to the broker. Only the first of these counts. */
  isSettled = false;
  /** A retry or dead letter that the handler is publishing, and may not be waiting for. */
  storing: Promise<unknown> | undefined;

  // A rule may set these, to change how the job is treated.

  /** Whether the job stays out of a handler's batch, because it may be the cause of a failure or crash. */
  skipsBatching = false;
  /** Whether the message is republished for other instances instead of being handled here. */
  isForOthers = false;
  /** Whether the job's call outlasted the ack timeout. The broker's redelivery then serves as the retry. */
  isOverdue = false;
  /**
   * Whether the ack timeout has requested the redelivery, which it can do a timer tick late. A second request would use
   * up another attempt.
   */
  isRequested = false;

  constructor(entry: HeldEntry, message: ReceivedMessage<unknown>, lane: unknown) {
    this.entry = entry;
    this.received = message;
    this.message = message;
    this.lane = lane;
  }

  /** Whether the job stays out of a handler's batch. Retries do, so that a bad message cannot keep failing others. */
  get runsAlone(): boolean {
    return this.attempt > 1 || this.skipsBatching;
  }

  /** Undoes what a handler has changed in the value. */
  resetValue(): void {
    classOf(this.received).reset(this.received);
  }
}

export function isWaiting({ state }: Job): boolean {
  return state === "waiting";
}

/** The jobs of one handler call. */
export type Jobs = readonly [Job, ...Job[]];

/** A running handler call. */
export interface Call {
  readonly jobs: Jobs;
  readonly running: RunningCall;
  /** Whether a close waits for the call. It cannot if the handler is itself waiting for that close. */
  isAwaited: boolean;
  diagnostics: HandlerDiagnostics | undefined;
}

/**
 * Returns a message's own class. NestJS may use a client from another copy of the package, whose messages only that
 * copy's class can read.
 */
export function classOf(message: Message<unknown>): typeof ReceivedMessage {
  return message.constructor as typeof ReceivedMessage;
}

export function receivedEntryOf(message: Message<unknown>): ReceivedEntry<unknown> {
  return classOf(message).entryOf(message as ReceivedMessage<unknown>);
}

/** Removes a value and returns its index, or -1. A Set is slower for lists that change with every message. */
export function remove<T>(list: T[], value: T): number {
  const index = list.indexOf(value);
  if (index === list.length - 1) list.pop();
  else if (index === 0) list.shift();
  else if (index > 0) list.splice(index, 1);
  return index;
}
