import type { Logger, Message } from "@pulsewire/client";
import { withoutIdentity } from "@pulsewire/client/internal";
import { anySignal } from "@pulsewire/protocol/internal";
import type { Request, RequestHandler, Response } from "express";
import { requireAllowed } from "../http/authorization.ts";
import { handle } from "../http/handlers.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { whenClosed } from "../http/when-closed.ts";
import { parsedBody } from "../publish/request-body.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";
import { Leases } from "./leases.ts";
import { type PullOptions, type ResolvedPullOptions, resolvePullOptions } from "./pull-options.ts";
import { PulledSubscription, type PulledSubscriptionParts } from "./pulled-subscription.ts";

export type PullParts = Omit<PulledSubscriptionParts, "options"> & { readonly lifecycle: Lifecycle };

const MAX_MESSAGES = 100;

/**
 * Serves `POST /SUBSCRIPTION`, `/ack`, `/nack` and `/modifyAckDeadline` under `app.use("/pull", ...)`.
 *
 * @throws InvalidConfigurationError
 */
export function createPullRoute(options: PullOptions, parts: PullParts, logger: Logger): RequestHandler {
  const route = new PullRoute(resolvePullOptions(options), parts);
  const serve = handle((request, response) => route.serve(request, response), logger);
  return (request, response, next) => {
    if (request.method === "POST") return serve(request, response, next);
    return next();
  };
}

class PullRoute {
  readonly #options: ResolvedPullOptions;
  readonly #lifecycle: Lifecycle;
  readonly #subscriptions: ReadonlyMap<string, PulledSubscription>;
  readonly #leases: Leases = new Leases();
  /** Aborted on shutdown, which completes long polls with an empty result. */
  readonly #ending: AbortController = new AbortController();

  constructor(options: ResolvedPullOptions, { lifecycle, ...parts }: PullParts) {
    this.#options = options;
    this.#lifecycle = lifecycle;
    const subscriptions = [...options.allow].map(
      ([name, subscription]) => [name, new PulledSubscription(subscription, { ...parts, options })] as const,
    );
    this.#subscriptions = new Map(subscriptions);
    lifecycle.add({ end: () => this.#end() });
  }

  async serve(request: Request, response: Response): Promise<void> {
    this.#lifecycle.requireOpen();
    switch (request.path) {
      case "/ack":
        return this.#settle(request, response, true);
      case "/nack":
        return this.#settle(request, response, false);
      case "/modifyAckDeadline":
        return this.#extend(request, response);
      default:
        return this.#pull(request, response);
    }
  }

  async #pull(request: Request, response: Response): Promise<void> {
    const name = decoded(request.path.slice(1));
    const allowed = this.#options.allow.get(name);
    const subscription = this.#subscriptions.get(name);
    if (allowed === undefined || subscription === undefined) {
      throw new HttpProblem(404, "SUBSCRIPTION_NOT_FOUND", "Subscription not found.");
    }
    const { authorize, ackDeadlineMs, maxWaitMs } = this.#options;
    if (authorize !== undefined) requireAllowed(await authorize(request, allowed));
    const max = numberOf(request.query["max"], "max", { fallback: 10, from: 1, to: MAX_MESSAGES });
    const waitMs = numberOf(request.query["waitMs"], "waitMs", { fallback: 0, from: 0, to: maxWaitMs });
    const gone = new AbortController();
    whenClosed(response, () => gone.abort());
    const messages = await subscription.pull(max, waitMs, anySignal(gone.signal, this.#ending.signal));
    if (gone.signal.aborted) {
      for (const message of messages) subscription.nack(message);
      return;
    }
    const lease = (message: Message<Uint8Array>): string => {
      const acknowledge = (): Promise<boolean> => subscription.acknowledge(message);
      return this.#leases.add({ acknowledge, nack: () => subscription.nack(message) }, ackDeadlineMs);
    };
    response.json({ messages: messages.map((message) => ({ ackId: lease(message), ...toJson(message) })) });
  }

  async #settle(request: Request, response: Response, isDone: boolean): Promise<void> {
    const ackIds = ackIdsOf(request);
    const taken = this.#leases.take(ackIds);
    const settled = new Set(taken.keys());
    const settling = [...taken].map(async ([ackId, { acknowledge, nack }]) => {
      if (!isDone) nack();
      else if (!(await acknowledge())) settled.delete(ackId);
    });
    await Promise.all(settling);
    response.json({ expired: ackIds.filter((ackId) => !settled.has(ackId)) });
  }

  #extend(request: Request, response: Response): Promise<void> {
    const ackIds = ackIdsOf(request);
    const given: unknown = Reflect.get(Object(parsedBody(request)), "ackDeadlineMs");
    const deadlineMs = numberOf(String(given), "ackDeadlineMs", { fallback: 0, from: 1, to: 3_600_000 });
    const extended = this.#leases.extend(ackIds, deadlineMs);
    response.json({ expired: ackIds.filter((ackId) => !extended.includes(ackId)) });
    return Promise.resolve();
  }

  async #end(): Promise<void> {
    this.#ending.abort();
    this.#leases.clear();
    await Promise.all([...this.#subscriptions.values()].map((subscription) => subscription.close()));
  }
}

/** The payload may be binary, so it is base64-encoded. */
function toJson({
  messageId,
  key,
  properties,
  publishTime,
  redeliveryCount,
  data,
  isNull,
}: Message<Uint8Array>): object {
  const payload = isNull ? null : data.toString("base64");
  return {
    messageId: messageId.toString(),
    key,
    properties: withoutIdentity(properties),
    publishTime,
    redeliveryCount,
    data: payload,
  };
}

function ackIdsOf(request: Request): readonly string[] {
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

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return "";
  }
}
