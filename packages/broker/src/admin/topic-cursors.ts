import type { BrokerCore } from "../core/broker-core.ts";
import { EARLIEST, LATEST, type Position } from "../position/position.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { isPersistent } from "../topic/persistent-topic.ts";
import type { Topic } from "../topic/topic.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, NO_CONTENT } from "./http-exchange.ts";
import { type NamedPosition, positionFromJson } from "./position-json.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import {
  existingPersistentTopic,
  requireEveryPartition,
  requireNonPartitioned,
  subscriptionNameOf,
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
  const count = request.integerParam("count");
  for (const { subscription } of subscriptionsOf(core, name, subscriptionNameOf(core, request))) {
    if (count > 0) subscription.skip(count);
  }
  return NO_CONTENT;
}

function skipAll(core: BrokerCore, request: AdminRequest): HttpResponse {
  return onEveryPartition(core, request, (subscription) => subscription.clearBacklog());
}

function onEveryPartition(
  core: BrokerCore,
  request: AdminRequest,
  move: (subscription: Subscription) => void,
): HttpResponse {
  const name = subscriptionNameOf(core, request);
  const found = subscriptionsOf(core, topicOf(request), name);
  for (const { subscription } of found) move(subscription);
  requireEveryPartition(core, topicOf(request), name, found.length);
  return NO_CONTENT;
}

function resetToTime(core: BrokerCore, request: AdminRequest): HttpResponse {
  const publishTimeMs = request.integerParam("timestamp");
  return onEveryPartition(core, request, (subscription) => subscription.reset({ publishTimeMs }));
}

function resetToPosition(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  requireNonPartitioned(core, name, "Reset-cursor at position is not allowed for partitioned-topic");
  const { body } = request;
  const named = positionFromJson(body);
  for (const { topic, subscription } of subscriptionsOf(core, name, subscriptionNameOf(core, request))) {
    const target = toPosition(named);
    const isExcluded = named === target && (body.flag("excluded") || body.flag("isExcluded")) && isPersistent(topic);
    if (isExcluded) subscription.reset(topic.ledger.next(target));
    else subscription.reset(target, named === target ? body.field("batchIndex").integer() : undefined);
  }
  return NO_CONTENT;
}

function toPosition(named: NamedPosition): Position {
  if (named === "earliest") return EARLIEST;
  return named === "latest" ? LATEST : named;
}

function expireByTime(core: BrokerCore, request: AdminRequest): HttpResponse {
  return expire(core, request, subscriptionsOf(core, topicOf(request), subscriptionNameOf(core, request)));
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

/** Expires messages on every subscription before reporting one that is caught up. */
function expire({ clock }: BrokerCore, request: AdminRequest, targets: readonly Target[]): HttpResponse {
  const publishTimeMs = clock.now() - request.integerParam("seconds") * 1000;
  const [first] = targets.filter(
    ({ subscription }) => !subscription.expireBefore(publishTimeMs) && isCaughtUp(subscription),
  );
  if (first === undefined) return NO_CONTENT;
  throw httpError(
    409,
    `Expire message by timestamp not issued on topic ${first.topic.name.toString()} for subscription ${first.subscription.name} due to ` +
      "ongoing message expiration not finished or subscription almost catch  up. If it's performed on a partitioned topic " +
      "operation might succeeded on other partitions, please check stats of individual partition.",
  );
}

/** Pulsar also counts a connected subscription with a small backlog as caught up. */
function isCaughtUp({ backlog, consumers }: Subscription): boolean {
  return backlog === 0 || (consumers.length > 0 && backlog < 1000);
}

function expireToPosition(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  requireNonPartitioned(core, name, "Expire message at position is not supported for partitioned-topic");
  const named = positionFromJson(request.body);
  for (const { subscription } of subscriptionsOf(core, name, subscriptionNameOf(core, request))) {
    existingPersistentTopic(core, name);
    if (named === "latest") subscription.clearBacklog();
    else if (named !== "earliest") subscription.skipTo(named);
  }
  return NO_CONTENT;
}
