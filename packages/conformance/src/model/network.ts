import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { errorResponseFor } from "../../../broker/dist/esm/server/error-responses.js";
import { ServerFailure } from "../../../broker/dist/esm/server-failure.js";
import type { FaultProxy } from "../fault-proxy/fault-proxy.ts";
import { type FrameAction, type ProxiedFrame, pass } from "../fault-proxy/frame-hook.ts";
import { interleaveSends } from "../fault-proxy/interleave-sends.ts";
import type { ProxiedConnection } from "../fault-proxy/proxied-connection.ts";
import { SUBSCRIPTION } from "./client-options.ts";
import type { Context } from "./context.ts";
import { FrameChecks } from "./frame-checks.ts";
import type { StepOf } from "./program.ts";
import { SplitBatches } from "./split-batches.ts";
import { entryOf, metadataOf } from "./wire.ts";

const LOGS_FRAMES = process.env["PULSEWIRE_MODEL_FRAMES"] === "1";
const DIRECTIONS = ["toBroker", "toClient"] as const;
const drop: FrameAction = { kind: "drop" };

/** No client repeats these, so the broker's state stays wrong until the connection ends. */
const NEVER_REPEATED = ["ACK", "CLOSE_CONSUMER", "CLOSE_PRODUCER"];

type Loss = StepOf<"loseCommand"> & {
  readonly seen: Set<string>;
  hit?: { readonly type: string; readonly untilMs: number };
};

/** Injects a program's network faults, and reports to the model what the frames show. */
export class Network {
  readonly splitBatches: SplitBatches = new SplitBatches();
  readonly #context: Context;
  readonly #proxy: FaultProxy;
  /** Connections that pass nothing more. */
  readonly #dead = new WeakSet<ProxiedConnection>();
  readonly #expired = new WeakSet<ProxiedConnection>();
  /** A broker that fails to store a message also fails the producer's later ones, until it attaches again. */
  readonly #fencedProducers = new Set<string>();
  readonly #outages = { refuse: 0, stall: 0 };
  readonly #triggers = new Set<{ readonly at: string; skipped: number; readonly action: () => void }>();
  readonly #stalled = new WeakSet<ProxiedConnection>();
  /** The topic of each consumer of the subscription. */
  readonly #topics = new Map<string, string>();
  #cut: StepOf<"cut"> | undefined;
  #loss: Loss | undefined;
  /** The monotonic time at which the last fault ends. */
  healsAtMs = 0;

  constructor(context: Context, proxy: FaultProxy) {
    this.#context = context;
    this.#proxy = proxy;
    const checks = context.environment.simulation && new FrameChecks(context);
    proxy.onFrame((frame) => {
      context.check(() => checks?.check(frame));
      const action = this.#onFrame(frame);
      if (action.kind === "pass" && checks !== undefined) this.#trace(frame);
      return action;
    });
    if (context.program.interleavesProducers) proxy.onFrame(interleaveSends());
    proxy.onConnection((connection) => {
      this.#applyStall(connection);
    });
  }

  cut(step: StepOf<"cut">): void {
    this.#cut = { ...step };
    if (step.at === "now") this.#cutAll();
  }

  /** Ends the connections without telling the client, which notices at its next frame. */
  cutAtNextFrame(): void {
    this.#context.model.fault("disconnect");
    for (const connection of this.#proxy.connections) this.#expired.add(connection);
  }

  #cutAll(): void {
    this.#context.model.fault("disconnect");
    this.#proxy.cutAll();
  }

  /** Calls `action` once, when `skipped` such frames have passed and the next one arrives. */
  whenFrame(at: Exclude<StepOf<"close">["at"], "now">, skipped: number, action: () => void): void {
    this.#triggers.add({ at, skipped, action });
  }

  loseCommand(step: StepOf<"loseCommand">): void {
    this.#loss = { ...step, seen: new Set() };
  }

  /** "stall" holds all data back, and delivers it at the end, even if the sender has given up. */
  outage({ how, ms }: StepOf<"outage">): void {
    const count = (change: number): void => {
      this.#outages[how] += change;
      this.#context.model.fault("disconnect");
      this.#proxy.refuse(this.#outages.refuse > 0);
      for (const connection of this.#proxy.connections) this.#applyStall(connection);
    };
    count(1);
    if (how === "refuse") this.#cutAll();
    this.#after(ms, () => {
      this.#context.log("the outage ends");
      count(-1);
      // A stall has held the receipts back.
      this.#context.model.listsMayAdvance();
    });
  }

  #applyStall(connection: ProxiedConnection): void {
    const isStalled = this.#outages.stall > 0;
    if (isStalled) this.#stalled.add(connection);
    for (const direction of DIRECTIONS) connection[isStalled ? "stall" : "resume"](direction);
  }

  #after(ms: number, action: () => void): void {
    this.healsAtMs = Math.max(this.healsAtMs, performance.now() + ms);
    setTimeout(action, ms).unref();
  }

  #onFrame(frame: ProxiedFrame): FrameAction {
    const { type, command, bytes, connection } = frame;
    const { model } = this.#context;
    if (this.#dead.has(connection)) return drop;
    if (this.#expired.has(connection)) {
      model.fault("disconnect");
      return { kind: "cut", bytes: 0 };
    }
    logFrame(frame, this.#context.log);
    if (command.type === "MESSAGE")
      model.deliveredEntries.set(entryOf(command.body.messageId), metadataOf(frame).partitionKey);
    if (command.type === "PRODUCER") this.#fencedProducers.delete(`${connection.id}/${command.body.producerId}`);
    if (type === "SEND_RECEIPT" || type === "SEND_ERROR") model.listsMayAdvance();
    const isDeadLetter = command.type === "PRODUCER" && command.body.topic.endsWith("-dead");
    for (const trigger of this.#triggers) {
      if (trigger.at === type ? trigger.skipped-- > 0 : !(isDeadLetter && trigger.at === "deadLetter")) continue;
      this.#triggers.delete(trigger);
      trigger.action();
    }
    if (type === "PRODUCER") model.attaching(undefined);
    if (command.type === "SUBSCRIBE") model.attaching(command.body.topic);
    if (command.type === "ACTIVE_CONSUMER_CHANGE" && !command.body.isActive) model.consumerDeactivated();
    if (command.type === "SEND") {
      if (this.#fencedProducers.has(`${connection.id}/${command.body.producerId}`)) return drop;
      const { txnidMostBits = 0, txnidLeastBits } = command.body;
      // After a stall, the frame may have been written long ago.
      const problem = this.#stalled.has(connection)
        ? undefined
        : model.transactionWrite(`${txnidMostBits}:${txnidLeastBits}`, this.#context.environment.toleranceMs);
      if (problem !== undefined) this.#context.fail(new Error(problem));
    }
    if (this.#cut?.at !== type || this.#cut.index-- > 0) return this.#lose(frame);
    this.#cut = undefined;
    this.#context.log(`connection cut in ${type}`);
    model.fault("disconnect");
    return { kind: "cut", bytes: bytes.length >> 1 };
  }

  /** Reports the deliveries, acknowledgements and redelivery requests that pass. */
  #trace({ command, connection }: ProxiedFrame): void {
    const { redeliveries } = this.#context.model;
    if (!("consumerId" in command.body)) return;
    const consumer = `${connection.id}/${command.body.consumerId}`;
    if (command.type === "SUBSCRIBE" && command.body.subscription === SUBSCRIPTION)
      this.#topics.set(consumer, command.body.topic);
    const topic = this.#topics.get(consumer);
    if (topic === undefined) return;
    if (command.type === "MESSAGE") {
      redeliveries.entrySent(entryOf(command.body.messageId));
      this.splitBatches.delivered(command.body.consumerId, command.body.messageId, command.body.ackSet);
    }
    // A stalled connection may end before it delivers the frame.
    if (command.type === "ACK" && this.#outages.stall === 0) {
      redeliveries.acknowledgementPassed(command.body);
      for (const id of command.body.messageId ?? []) this.splitBatches.acknowledged(command.body.consumerId, id);
    }
    if (command.type === "REDELIVER_UNACKNOWLEDGED_MESSAGES")
      redeliveries.requestSent(topic, (command.body.messageIds ?? []).map(entryOf));
  }

  #lose(frame: ProxiedFrame): FrameAction {
    const { type, command, connection, direction } = frame;
    const loss = this.#loss;
    if (loss === undefined) return pass;
    if (loss.hit === undefined) {
      if (loss.only === undefined ? loss.seen.add(type).size <= loss.index : type !== loss.only) return pass;
      loss.hit = { type, untilMs: performance.now() + loss.ms };
      this.healsAtMs = Math.max(this.healsAtMs, loss.hit.untilMs);
    } else if (type !== loss.hit.type || performance.now() >= loss.hit.untilMs) return pass;
    this.#context.model.fault("disconnect");
    const refusal = direction === "toBroker" ? refuse(frame, loss.how) : undefined;
    this.#context.log(`${type} is ${refusal === undefined ? "lost" : `refused with ${loss.how}`}`);
    if (refusal !== undefined) connection.inject("toClient", refusal);
    if (command.type === "SEND") this.#fencedProducers.add(`${connection.id}/${command.body.producerId}`);
    // A broker can fail to answer one request. Other frames are only lost together with all later ones.
    const isAlone = refusal !== undefined || ("requestId" in command.body && command.body.requestId !== undefined);
    if (!isAlone) this.#dead.add(connection);
    if (!isAlone || NEVER_REPEATED.includes(type)) {
      this.#after(Math.max(loss.ms, 300), () => {
        this.#context.model.fault("disconnect");
        connection.cut();
      });
    }
    return drop;
  }
}

/** Returns the error response to a request, if the protocol has one. */
function refuse({ type, command }: ProxiedFrame, how: Loss["how"]): Buffer | undefined {
  // No broker authorizes this request. If it fails for good, a reader cannot pin its start, and nor can Java's.
  if (how === "lost" || (how === "AuthorizationError" && type === "GET_LAST_MESSAGE_ID")) return undefined;
  const response = errorResponseFor(type, command.body, new ServerFailure(ServerError[how], "refused by the program"));
  return response && encodeCommand(response.type, response.body);
}

export function logFrame({ connection, command }: ProxiedFrame, log: (event: string) => void): void {
  if (LOGS_FRAMES) log(`  ${connection.id} ${command.type} ${JSON.stringify(command.body, toLoggable)}`);
}

function toLoggable(key: string, value: unknown): unknown {
  return typeof value === "bigint" ? String(value) : key === "schema" ? undefined : value;
}
