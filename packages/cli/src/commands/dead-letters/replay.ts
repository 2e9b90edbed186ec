import { reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { CommandError, EXIT, exitCodeOf } from "../../errors.ts";
import { isLocalOnly } from "../../messages/printer.ts";
import { counted } from "../../terminal/text.ts";
import type { DeadLetter } from "./failure.ts";
import { Filter, type FilterFlags } from "./filter.ts";
import { browse, type Claim, claim, isStored, REPLAY_SUBSCRIPTION, requireIdle } from "./pending.ts";
import { Publisher, type TargetFlags } from "./publisher.ts";
import { ReachError, type RouteFlags, Routes } from "./routes.ts";
import { chooseTopics, type DeadLetterTopic, type TopicFlags } from "./topics.ts";

type Flags = TopicFlags & FilterFlags & TargetFlags & RouteFlags & { readonly dryRun?: boolean };

const MAX_REPORTED_FAILURES = 10;

export async function replay(context: Context, name: string | undefined, flags: Flags): Promise<void> {
  const { terminal } = context;
  const run = new Replay(context, flags);
  const topics = await chooseTopics(context, name, flags);
  await run.checkStart(topics);
  const progress = (): string => `${counted(run.replayed, "message")} ${flags.dryRun ? "would be " : ""}replayed`;
  terminal.showProgress(progress);
  const results = [];
  try {
    for (const topic of topics) {
      const before = run.replayed;
      await (flags.dryRun ? run.count(topic) : run.replay(topic));
      results.push({ ...topic, count: run.replayed - before });
    }
    await run.finish(topics);
  } catch (error) {
    const rest = `the rest stay in ${name ?? "the dead letter topics"}`;
    throw new CommandError(`${reasonOf(error)} (${progress()} on ${context.cluster}; ${rest})`, exitCodeOf(error));
  }
  for (const { topic, subscription = REPLAY_SUBSCRIPTION, count } of results) {
    const what = `${counted(count, "message")} from subscription "${subscription}" of ${topic}`;
    if (flags.dryRun)
      await context.reportChange(
        { topic, subscription, dryRun: true, replayed: count },
        `Dry run: would replay ${what}`,
      );
    else await context.reportChange({ topic, subscription, replayed: count }, `Replayed ${what}`);
  }
}

/** Only the operator may replicate the subscription: its position also skips the other clusters' own dead letters. */
function warnAboutCopies(
  { terminal }: Context,
  { topic, partitions, subscription = REPLAY_SUBSCRIPTION }: DeadLetterTopic,
): void {
  const others = [...new Set(partitions.flatMap(({ otherClusters }) => otherClusters))].join(", ");
  if (others === "") return;
  const command = `pulsar-admin topics set-replicated-subscription-status --enable -s ${subscription} ${topic}`;
  terminal.note(
    partitions.some(({ subscriptions }) => subscriptions.get(subscription)?.["isReplicated"] === true)
      ? `Subscription "${subscription}" of ${topic} is replicated, so this also removes dead letters in ${others}, ` +
          'up to the oldest that remains here; check with "dead-letters list" there'
      : `warning: the copies of these dead letters stay in ${others}, and a replay there would repeat them. ` +
          `If no cluster has dead letters of its own, "${command}" makes later replays remove the copies`,
  );
}

/** Takes dead letters through the steps of a replay, and counts the results. */
class Replay {
  replayed = 0;
  readonly #context: Context;
  readonly #flags: Flags;
  readonly #filter: Filter;
  readonly #routes: Routes;
  readonly #publisher: Publisher;
  #failed = 0;
  /** A failure that ends the command once the current group is settled. */
  #outage: { readonly error: unknown } | undefined;

  constructor(context: Context, flags: Flags) {
    this.#context = context;
    this.#flags = flags;
    this.#routes = new Routes(context, flags);
    this.#filter = new Filter(flags);
    this.#publisher = new Publisher(context, flags);
  }

  async checkStart(topics: readonly DeadLetterTopic[]): Promise<void> {
    const { to, allSubscriptions, force, dryRun } = this.#flags;
    if (to !== undefined) await this.#publisher.check(to, this.#context.signal);
    topics.forEach(requireIdle);
    if (!allSubscriptions) await this.#checkReach(topics);
    if (force && !dryRun) {
      await this.#context.confirm("Replay with --force (discards the dead letters whose target does not retain them)");
    }
  }

  /** Reads all dead letters first, so that one which would reach other subscriptions stops the replay before it starts. */
  async #checkReach(topics: readonly DeadLetterTopic[]): Promise<void> {
    const filter = new Filter(this.#flags);
    for (const topic of topics) {
      for await (const messages of browse(this.#context, topic, filter)) {
        for (const message of messages) {
          await this.#routes.of(message).catch((error: unknown) => {
            // Any other failure only holds up its own dead letter, and is reported in its turn.
            if (error instanceof ReachError || exitCodeOf(error) === EXIT.unreachable) throw error;
          });
        }
        this.#throwIfStopped();
      }
    }
  }

  async count(topic: DeadLetterTopic): Promise<void> {
    for await (const messages of browse(this.#context, topic, this.#filter)) {
      this.replayed += (await this.#retained(messages, this.#context.signal)).length;
      this.#throwIfStopped();
    }
  }

  async replay(topic: DeadLetterTopic): Promise<void> {
    let isWarned = false;
    for await (const claimed of claim(this.#context, topic, this.#filter)) {
      if (!isWarned && !claimed.messages.every(isLocalOnly)) {
        isWarned = true;
        warnAboutCopies(this.#context, topic);
      }
      await this.#replayGroup(claimed);
      this.#throwIfStopped();
    }
  }

  /** Rejects if a dead letter could not be replayed, or if an id names none and was not replayed earlier. */
  async finish(topics: readonly DeadLetterTopic[]): Promise<void> {
    const unknown: string[] = [];
    for (const { id, isExcluded } of this.#filter.unmatchedIds()) {
      if (isExcluded || !(await isStored(this.#context, topics, id))) unknown.push(id.toString());
      else this.#context.terminal.note(`${id.toString()} was already replayed or acknowledged`);
    }
    const problems = [
      ...(this.#failed > 0 ? [`${counted(this.#failed, "dead letter")} could not be replayed`] : []),
      ...(unknown.length > 0 ? [`no matching dead letter has the id ${unknown.join(" or ")}`] : []),
    ];
    if (problems.length > 0) throw new CommandError(problems.join("; "), this.#failed > 0 ? undefined : EXIT.notFound);
  }

  async #replayGroup(claimed: Claim): Promise<void> {
    const planned = await this.#retained(claimed.messages, this.#context.signal);
    await claimed.prepare(planned);
    this.#throwIfStopped();
    const published = await this.#passing(
      planned,
      async (message) => await this.#publisher.publish(message, await this.#routes.of(message)),
    );
    // A producer recreates a topic that is deleted meanwhile, so each target is checked again.
    this.#publisher.forgetChecks();
    // Ctrl-C must not cancel the rest, or the next run would publish these again.
    const stored = await this.#retained(published, new AbortController().signal);
    try {
      await claimed.settle(stored);
    } catch (error) {
      const problem = `published ${counted(stored.length, "message")} that another replay may publish again`;
      throw new CommandError(`${problem}: ${reasonOf(error)}`, exitCodeOf(error));
    }
    this.replayed += stored.length;
  }

  #retained(messages: readonly DeadLetter[], signal: AbortSignal): Promise<DeadLetter[]> {
    return this.#passing(
      messages,
      async (message) => await this.#publisher.check((await this.#routes.of(message)).topic, signal),
    );
  }

  /** Runs a step for all messages at once. Returns those for which it succeeds, and reports the others. */
  async #passing(messages: readonly DeadLetter[], step: (message: DeadLetter) => Promise<void>): Promise<DeadLetter[]> {
    const { signal, terminal } = this.#context;
    const results = await Promise.allSettled(messages.map(step));
    return messages.filter(({ messageId }, at) => {
      const result = results[at];
      if (result?.status !== "rejected") return true;
      // One bad origin must not hold up the rest, but a broker that is down would time out for each group.
      if (exitCodeOf(result.reason) === EXIT.unreachable) this.#outage ??= { error: result.reason };
      else if (!signal.aborted && ++this.#failed <= MAX_REPORTED_FAILURES) {
        terminal.note(`cannot replay ${messageId.toString()}: ${reasonOf(result.reason)}`);
      }
      return false;
    });
  }

  #throwIfStopped(): void {
    this.#context.signal.throwIfAborted();
    if (this.#outage !== undefined) throw this.#outage.error;
  }
}
