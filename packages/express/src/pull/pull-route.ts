import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { markLongPoll } from "@pulsewire/client/internal";
import { anySignal, unlessThrown } from "@pulsewire/protocol/internal";
import type { Request, RequestHandler, Response } from "express";
import type { RouteTopic } from "../broker/route-topic.ts";
import type { RouteChecks } from "../health/route-checks.ts";
import { requireAllowed } from "../http/authorization.ts";
import type { Callbacks } from "../http/callbacks.ts";
import { handle } from "../http/handlers.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { PendingRequests } from "../http/pending-requests.ts";
import { whenClosed } from "../http/when-closed.ts";
import { checkJsonBody } from "../publish/raw-body.ts";
import { parsedBody } from "../publish/request-body.ts";
import { pullNeeds } from "../route-topics.ts";
import { endWithServer } from "../shutdown/end-with-server.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";
import { Leases } from "./leases.ts";
import { type PullOptions, type ResolvedPullOptions, resolvePullOptions } from "./pull-options.ts";
import { parametersOf, withParameters } from "./pull-parameters.ts";
import { PullResponse } from "./pull-response.ts";
import { PulledSubscription, type PulledSubscriptionParts } from "./pulled-subscription.ts";
import { SubscriptionCreation } from "./subscription-creation.ts";

export interface PullParts extends Omit<PulledSubscriptionParts, "options" | "log"> {
  readonly lifecycle: Lifecycle;
  readonly callbacks: Callbacks;
  readonly pulls: PendingRequests;
  readonly acknowledgements: PendingRequests;
  readonly checks: RouteChecks;
}

const MAX_MESSAGES = 100;
/** Keeps a long-polling caller out of a busy loop while a load balancer still sends it to a leaving server. */
const LEAVING_WAIT_MS = 100;

/**
 * Serves `POST /SUBSCRIPTION`, `/ack`, `/nack` and `/modifyAckDeadline` under `app.use("/pull", ...)`.
 *
 * @throws InvalidConfigurationError
 */
export function createPullRoute(options: PullOptions<RouteTopic>, parts: PullParts): RequestHandler {
  const route = new PullRoute(resolvePullOptions(options), parts);
  const serve = handle((request, response) => route.serve(request, response), parts.callbacks.log, {
    name: "a pull route",
  });
  return (request, response, next) => {
    if (request.method === "POST") return serve(request, response, next);
    return next();
  };
}

class PullRoute {
  readonly #options: ResolvedPullOptions;
  readonly #lifecycle: Lifecycle;
  readonly #callbacks: Callbacks;
  readonly #pulls: PendingRequests;
  readonly #acknowledgements: PendingRequests;
  readonly #subscriptions: ReadonlyMap<string, PulledSubscription>;
  readonly #creations: readonly SubscriptionCreation[];
  readonly #leases: Leases = new Leases();
  /** Aborted when the shutdown begins, which completes pulls with an empty result. */
  readonly #ending: AbortController = new AbortController();

  constructor(
    options: ResolvedPullOptions,
    { lifecycle, callbacks, pulls, acknowledgements, checks, ...parts }: PullParts,
  ) {
    this.#options = options;
    this.#lifecycle = lifecycle;
    this.#callbacks = callbacks;
    this.#pulls = pulls;
    this.#acknowledgements = acknowledgements;
    const subscriptions = [...options.allow].map(
      ([name, subscription]) =>
        [name, new PulledSubscription(subscription, { ...parts, options, log: callbacks.log })] as const,
    );
    this.#subscriptions = new Map(subscriptions);
    const wanted = lifecycle.phase === "open" ? subscriptions : [];
    this.#creations = wanted.map(
      ([, { allowed }]) => new SubscriptionCreation(allowed, { ...parts, log: callbacks.log }),
    );
    const routes = subscriptions.map(([name, subscription]) => {
      const { topic } = subscription.allowed;
      return { name: `the pull route for "${name}" on ${topic}`, topic, open: () => subscription.check() };
    });
    checks.add(routes, () => pullNeeds(options));
    lifecycle.add({ leave: () => this.#leave(), close: () => this.#close() });
  }

  async serve(request: Request, response: Response): Promise<void> {
    this.#lifecycle.requireOpen();
    switch (request.path) {
      case "/ack":
        return this.#acknowledgements.hold(request, () => this.#settle(request, response, true));
      case "/nack":
        return this.#acknowledgements.hold(request, () => this.#settle(request, response, false));
      case "/modifyAckDeadline":
        return this.#acknowledgements.hold(request, () => this.#extend(request, response));
      default:
        return this.#pulls.hold(request, () => this.#pull(request, response));
    }
  }

  async #pull(request: Request, response: Response): Promise<void> {
    const subscription = this.#subscriptions.get(unlessThrown(() => decodeURIComponent(request.path.slice(1))) ?? "");
    if (subscription === undefined) throw new HttpProblem(404, "SUBSCRIPTION_NOT_FOUND", "Subscription not found.");
    await this.#authorize(request, subscription);
    const { ackDeadlineMs, maxWaitMs } = this.#options;
    const max = numberOf(request.query["max"], "max", { fallback: 10, from: 1, to: MAX_MESSAGES });
    const waitMs = numberOf(request.query["waitMs"], "waitMs", { fallback: 0, from: 0, to: maxWaitMs });
    if (this.#lifecycle.phase === "leaving") await sleep(Math.min(waitMs, LEAVING_WAIT_MS));
    const gone = new AbortController();
    whenClosed(response, () => gone.abort());
    const ended = new AbortController();
    whenClosed(response, () => ended.abort());
    endWithServer(response, () => ended.abort());
    markLongPoll(response);
    const pulled = new PullResponse(response, max, gone.signal);
    await subscription.pull(pulled, waitMs, anySignal(ended.signal, this.#ending.signal));
    if (gone.signal.aborted) {
      for (const id of pulled.messageIds) subscription.nack(id);
      return;
    }
    const parameters = this.#options.authorize && parametersOf(request);
    pulled.send((messageId) => this.#leases.add({ subscription, messageId, parameters }, ackDeadlineMs), ackDeadlineMs);
    // The request stays in memory, and so must stay counted, until the response closes.
    if (!gone.signal.aborted) await once(gone.signal, "abort");
  }

  async #authorize(request: Request, { allowed }: PulledSubscription): Promise<void> {
    const { authorize } = this.#options;
    if (authorize === undefined) return;
    requireAllowed(await this.#callbacks.wait("authorize", authorize(request, allowed)), this.#callbacks.logger);
  }

  async #authorizeLeases(request: Request, ackIds: readonly string[]): Promise<void> {
    const pulls = new Map<PulledSubscription, Set<string | undefined>>();
    for (const { subscription, parameters } of this.#leases.find(ackIds)) {
      pulls.set(subscription, (pulls.get(subscription) ?? new Set<string | undefined>()).add(parameters));
    }
    for (const [subscription, allParameters] of pulls) {
      try {
        await this.#authorize(request, subscription);
      } catch (error) {
        if (HttpProblem.isHttpProblem(error) && error.status >= 500) throw error;
        // The callback may read parameters that only a pull has.
        for (const parameters of allParameters) {
          if (parameters === undefined) throw error;
          await this.#authorize(withParameters(request, parameters), subscription);
        }
      }
    }
  }

  async #settle(request: Request, response: Response, isDone: boolean): Promise<void> {
    const ackIds = ackIdsOf(request);
    await this.#authorizeLeases(request, ackIds);
    const taken = this.#leases.take(ackIds);
    const settled = new Set(taken.keys());
    const settling = [...taken].map(async ([ackId, { subscription, messageId }]) => {
      if (!isDone) subscription.nack(messageId);
      else if (!(await subscription.acknowledge(messageId))) settled.delete(ackId);
    });
    await Promise.all(settling);
    response.json({ expired: ackIds.filter((ackId) => !settled.has(ackId)) });
  }

  async #extend(request: Request, response: Response): Promise<void> {
    const ackIds = ackIdsOf(request);
    const given: unknown = Reflect.get(Object(parsedBody(request)), "ackDeadlineMs");
    const deadlineMs = numberOf(typeof given === "number" ? String(given) : (given ?? ""), "ackDeadlineMs", {
      fallback: 0,
      from: 1,
      to: 3_600_000,
    });
    await this.#authorizeLeases(request, ackIds);
    response.json({ expired: this.#leases.extend(ackIds, deadlineMs) });
  }

  #leave(): void {
    this.#ending.abort();
    for (const subscription of this.#subscriptions.values()) subscription.leave();
  }

  async #close(): Promise<void> {
    this.#leases.clear();
    await Promise.all([...this.#creations, ...this.#subscriptions.values()].map((each) => each.close()));
  }
}

function ackIdsOf(request: Request): readonly string[] {
  checkJsonBody(request);
  const ackIds: unknown = Reflect.get(Object(parsedBody(request)), "ackIds");
  if (Array.isArray(ackIds) && ackIds.every((ackId) => typeof ackId === "string")) return ackIds;
  throw new HttpProblem(400, "INVALID_BODY", 'The body must be { "ackIds": ["..."] }.');
}

interface NumberRange {
  readonly fallback: number;
  readonly from: number;
  readonly to: number;
}

function numberOf(given: unknown, name: string, { fallback, from, to }: NumberRange): number {
  if (given === undefined) return fallback;
  const value = typeof given === "string" && /^\d{1,9}$/.test(given) ? Number(given) : Number.NaN;
  if (value >= from && value <= to) return value;
  throw new HttpProblem(400, "INVALID_PARAMETER", `${name} must be an integer from ${from} to ${to}.`);
}
