import { SendAccount } from "@pulsewire/protocol/internal";
import { type HiddenMessageFields, MEMBER, ROUTED } from "../../hidden-options/sending.ts";
import { generateProducerName } from "../../message-identity.ts";
import type { ProducerMessage, SendOptions } from "../../producer-message.ts";
import {
  type ProducerStatistics,
  ProducerStatisticsRecorder,
  sumQueues,
} from "../../statistics/producer-statistics.ts";
import type { SendReject, SendResolve } from "../outgoing-message.ts";
import type { SendTarget, TargetSettings } from "../send-target.ts";
import { type ConnectTarget, MemberProducer } from "./member-producer.ts";

const ignore = (): void => {};

/**
 * Passes each message to the {@link MemberProducer} of its tenant, and keeps only those that are in use. A tenant's
 * trouble must not reach the others, so it changes no state and pauses no `sendMany()`.
 */
export class FamilyProducer<T> implements SendTarget {
  readonly name: string = generateProducerName();
  /** Each member has its own sequence. */
  readonly lastSequenceId: bigint = -1n;
  readonly isBlocked: boolean = false;
  readonly #settings: TargetSettings<T>;
  readonly #connect: ConnectTarget<T>;
  readonly #recorder: ProducerStatisticsRecorder;
  /** By full name. */
  readonly #members: Map<string, MemberProducer<T>> = new Map();

  constructor(settings: TargetSettings<T>, connect: ConnectTarget<T>) {
    this.#settings = settings;
    this.#connect = connect;
    this.#recorder = new ProducerStatisticsRecorder(settings.context.clock);
  }

  async open(): Promise<void> {
    this.#settings.onState("ready");
  }

  /** Has no entry for each tenant, because metrics and health checks would get one too. */
  statistics(): ProducerStatistics {
    return this.#recorder.snapshot(sumQueues(this.#members.values()));
  }

  restartStatistics(): void {
    this.#recorder.restart();
  }

  /** @param message has passed `withDefinedKey()`, which chooses its member */
  send<V>(
    message: ProducerMessage<V> & HiddenMessageFields<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    const topic = message[MEMBER] as string;
    const routed = message[ROUTED];
    if (routed !== undefined) routed.topic = topic;
    (this.#members.get(topic) ?? this.#add(topic)).send(message, options, resolve, reject);
  }

  async settled(): Promise<void> {
    await Promise.all(Array.from(this.#members.values(), (member) => member.settled()));
  }

  async stop(error: unknown): Promise<void> {
    await Promise.all(Array.from(this.#members.values(), (member) => member.stop(error)));
  }

  onEncryptionChanged(): void {
    for (const member of this.#members.values()) member.onEncryptionChanged();
  }

  #add(topic: string): MemberProducer<T> {
    const settings: TargetSettings<T> = {
      ...this.#settings,
      options: { ...this.#settings.options, topic },
      recorder: this.#recorder,
      account: this.#settings.account && new SendAccount(),
      history: { exceededTimeoutMs: 0 },
      onState: ignore,
      onRoom: ignore,
      onQueueFailed: ignore,
    };
    const member = new MemberProducer(settings, this.#connect);
    member.onUnused = () => this.#members.delete(topic);
    this.#members.set(topic, member);
    return member;
  }
}
