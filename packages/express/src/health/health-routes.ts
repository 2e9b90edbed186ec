import type { Producer, PulsarClient, PulsarError } from "@pulsewire/client";
import { explainFault, ProbeAnswers, type Reason, retriedRefusalOf } from "@pulsewire/client/internal";
import { isFunction, isIssuerOutage } from "@pulsewire/protocol/internal";
import type { Request, RequestHandler, Response } from "express";
import type { Availability } from "../broker/availability.ts";
import type { ProducerPools } from "../broker/producer-pools.ts";
import type { Callbacks } from "../http/callbacks.ts";
import { handle } from "../http/handlers.ts";
import { OptionReader } from "../option-reader.ts";
import type { Lifecycle, LifecyclePhase } from "../shutdown/lifecycle.ts";
import type { RouteChecks } from "./route-checks.ts";

const UNREACHABLE: Reason = { code: "CONNECT", text: "no broker has answered within connectTimeoutMs" };

export interface HealthSources {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly producers: ProducerPools;
  readonly lifecycle: Lifecycle;
  readonly callbacks: Callbacks;
  readonly checks: RouteChecks;
}

/** Options for the readiness route. */
export interface ReadinessOptions {
  /**
   * Connects at once, and keeps the instance unready until the broker has accepted the topic, grant and schema of each
   * route with a fixed topic. It also waits for what `allowTopics`, the client's workers and `checkRole()` list. Default
   * false.
   *
   * A check does what the route's first request would, so it can create the topic, register the schema, or create a pull
   * route's subscription. It sends and takes no message. It passes while the topic's backlog is full, and so misses a
   * schema that the broker would refuse afterwards.
   *
   * It skips routes that you create after the server became ready, and `request.pulsar`.
   *
   * Each probe repeats the failed checks, and waits up to 500 ms for them. If a check takes longer, a later probe
   * reports its result.
   */
  readonly checkRoutes?: boolean | undefined;
  /** Whether the response names topics. A function decides per request. Default false: only the log names them. */
  readonly showTopics?: boolean | ((request: Request) => boolean | Promise<boolean>) | undefined;
}

/** Response body of the readiness route. */
export interface Readiness {
  readonly status: "ready" | "not ready";
  readonly phase: LifecyclePhase;
  /** Number of open broker connections, 0 before first use. */
  readonly connections: number;
  /** State of the routes' producers, by topic. Empty without `showTopics`. */
  readonly producers: Readonly<Record<string, Producer<Uint8Array>["state"]>>;
  /**
   * What keeps the instance from using the cluster, if anything: error codes such as `AUTHENTICATION`. With
   * `showTopics`, each is followed by its topic if it has one. The log has the reasons.
   */
  readonly problems?: readonly string[] | undefined;
}

/** Responds with 503 only if the client was closed outside a shutdown, which requires a restart. */
export function createLiveness({ client, lifecycle }: HealthSources): RequestHandler {
  return (_, response) => {
    const isAlive = client.state === "open" || lifecycle.phase !== "open";
    response.status(isAlive ? 200 : 503).set("Cache-Control", "no-store");
    response.json({ status: isAlive ? "alive" : "closed" });
  };
}

/** Responds with 200 unless the server is shutting down, cannot use the cluster or has not passed its checks. */
export function createReadiness(options: ReadinessOptions, sources: HealthSources): RequestHandler {
  const read = new OptionReader("readiness options", options);
  const isChoice = (value: unknown): boolean => typeof value === "boolean" || isFunction(value);
  const showTopics = read.checked("showTopics", isChoice, "true or false or a function") ?? false;
  const checkRoutes = read.boolean("checkRoutes", false);
  read.finish();
  const { client, availability, producers, lifecycle, callbacks, checks } = sources;
  if (checkRoutes) checks.start();
  const probe = new ProbeAnswers("the instance is not ready", callbacks.log);
  const serve = async (request: Request, response: Response): Promise<void> => {
    const shown =
      typeof showTopics === "function" ? await callbacks.wait("showTopics", showTopics(request)) : showTopics;
    const isOpen = (): boolean => client.state === "open" && lifecycle.phase === "open";
    const [error, failed = []] = isOpen()
      ? await Promise.all([clusterErrorOf(sources, checkRoutes), checks.problems(checkRoutes)])
      : [];
    const ofCluster = error === undefined ? [] : [{ code: error.code, text: explainFault(error) }];
    const reasons = error === undefined && availability.isUnreachable ? [UNREACHABLE] : ofCluster;
    const codes = probe.answer([...reasons, ...failed]);
    const problems =
      shown === true
        ? [...reasons.map(({ code }) => code), ...failed.map(({ topic, code }) => `${code} ${topic}`)]
        : codes;
    const isReady = isOpen() && problems.length === 0;
    if (isReady && checkRoutes) checks.finish();
    const readiness: Readiness = {
      status: isReady ? "ready" : "not ready",
      phase: lifecycle.phase,
      connections: availability.connections,
      producers: shown === true ? Object.fromEntries(producers.states) : {},
      ...(problems.length > 0 && { problems }),
    };
    response.status(isReady ? 200 : 503).set("Cache-Control", "no-store");
    response.json(readiness);
  };
  return handle(serve, callbacks.log, { name: "the readiness route" });
}

/** A lost or moving partition is no reason, because every instance would report it at once. */
async function clusterErrorOf(
  { client, availability, producers }: HealthSources,
  isEager: boolean,
): Promise<PulsarError | undefined> {
  const { cluster } = availability;
  const waiting = [...producers.states].filter(([, state]) => state === "reconnecting");
  if (isEager || cluster.hasMissedBroker || waiting.length > 0) {
    await cluster.run();
    cluster.confirm();
    // An old connection can outlive the credentials that opened it.
    const refusals = waiting.map(([topic]) => retriedRefusalOf(client, topic));
    return cluster.error ?? refusals.find((refusal) => refusal?.code === "AUTHENTICATION" || isIssuerOutage(refusal));
  }
  // An instance that has not needed a broker yet is ready without one, but not with credentials that are refused.
  return availability.connections > 0 ? undefined : cluster.refusal();
}
