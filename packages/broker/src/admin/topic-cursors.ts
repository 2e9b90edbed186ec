import type { BrokerCore } from "../core/broker-core.ts";
import { EARLIEST, LATEST, type Position } from "../position/position.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { isPersistent } from "../topic/persistent-topic.ts";
import type { Topic } from "../topic/topic.ts";
import { httpError } from "./http-errors.ts";
import { type AdminRequest, type HttpResponse, NO_CONTENT } from "./http-exchange.ts";
import { type NamedPosition, positionFromJson } from "./position-json.ts";
import { integerParam, readObject } from "./request-body.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import {
  existingPersistentTopic,
  requireNonPartitioned,
  subscriptionsOf,
  topicOf,
  topicOrPartitions,
} from "./topic-target.ts";

/** Routes that move cursors: skip, reset and expire. */
export function topicCursorRoutes(core: BrokerCore): Route[] {
  const one = "/subscription/:subscription";
  const on = (suffix: string, handle: (core: BrokerCore, request: AdminRequest) => HttpResponse): Route[] =>
    topicRoute("POST", suffix, "consume", (request) => handle(core, request));
  return [
    ...on(`${one}/skip/:count`, skip),
    ...on(`${one}/skip_all`, skipAll),
    ...on(`${one}/resetcursor/:timestamp`, resetToTime),
    ...on(`${one}/resetcursor`, resetToPosition),
    ...on(`${one}/expireMessages/:seconds`, expireByTime),
    ...on(`${one}/expireMessages`, expireToPosition),
    ...on("/all_subscription/expireMessages/:seconds", expireAll),
  ];
}

function skip(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  requireNonPartitioned(core, name, "Skip messages on a partitioned topic is not allowed");
  const count = integerParam(request, "count");
  for (const { subscription } of subscriptionsOf(core, name, request.param("subscription"))) {
    if (count > 0) subscription.skip(count);
  }
  return NO_CONTENT;
}

function skipAll(core: BrokerCore, request: AdminRequest): HttpResponse {
  const found = subscriptionsOf(core, topicOf(request), request.param("subscription"));
  for (const { subscription } of found) subscription.clearBacklog();
  return NO_CONTENT;
}

function resetToTime(core: BrokerCore, request: AdminRequest): HttpResponse {
  const publishTimeMs = integerParam(request, "timestamp");
  const found = subscriptionsOf(core, topicOf(request), request.param("subscription"));
  for (const { subscription } of found) subscription.reset({ publishTimeMs });
  return NO_CONTENT;
}

function resetToPosition(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  requireNonPartitioned(core, name, "Reset-cursor at position is not allowed for partitioned-topic");
  const body = readObject(request);
  const named = positionFromJson(body);
  for (const { topic, subscription } of subscriptionsOf(core, name, request.param("subscription"))) {
    const target = toPosition(named);
    const isExcluded = body["isExcluded"] === true && named === target && isPersistent(topic);
    subscription.reset(isExcluded ? topic.ledger.next(target) : target);
  }
  return NO_CONTENT;
}

function toPosition(named: NamedPosition): Position {
  if (named === "earliest") return EARLIEST;
  return named === "latest" ? LATEST : named;
}

function expireByTime(core: BrokerCore, request: AdminRequest): HttpResponse {
  return expire(core, request, subscriptionsOf(core, topicOf(request), request.param("subscription")));
}

function expireAll(core: BrokerCore, request: AdminRequest): HttpResponse {
  const all = topicOrPartitions(core, topicOf(request)).flatMap((topic) =>
    [...topic.subscriptions.values()].map((subscription) => ({ topic, subscription })),
  );
  return expire(core, request, all);
}

interface Target {
  readonly topic: Topic;
  readonly subscription: Subscription;
}

/** Expires messages on every subscription before reporting one that had nothing to expire. */
function expire({ clock }: BrokerCore, request: AdminRequest, targets: readonly Target[]): HttpResponse {
  const publishTimeMs = clock.now() - integerParam(request, "seconds") * 1000;
  const idle = targets.filter(({ subscription }) => !subscription.expireBefore(publishTimeMs));
  const [first] = idle;
  if (first === undefined) return NO_CONTENT;
  throw httpError(
    409,
    `Expire message by timestamp not issued on topic ${first.topic.name.toString()} for subscription ${first.subscription.name} due to ` +
      "ongoing message expiration not finished or subscription almost catch  up. If it's performed on a partitioned topic " +
      "operation might succeeded on other partitions, please check stats of individual partition.",
  );
}

function expireToPosition(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  requireNonPartitioned(core, name, "Expire message at position is not supported for partitioned-topic");
  const named = positionFromJson(readObject(request));
  for (const { subscription } of subscriptionsOf(core, name, request.param("subscription"))) {
    const { ledger } = existingPersistentTopic(core, name);
    if (named === "latest") subscription.clearBacklog();
    else if (named !== "earliest") {
      const count = ledger.countBetween(subscription.markDeletePosition, named);
      if (count > 0) subscription.skip(count);
    }
  }
  return NO_CONTENT;
}
