import { setTimeout } from "node:timers/promises";
import { type CallOptions, InvalidTopicNameError, TimeoutError } from "@pulsewire/client";
import type { HttpResponse } from "@pulsewire/client/internal";
import { formatJson, isScalable } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "../errors.ts";
import { invalidArgument, namespacePath, parseAnyTopic, topicPath } from "../paths.ts";
import type { BacklogQuotaMap } from "../policies.ts";
import type { WebService } from "../web-service.ts";
import { checkPolicy, valueTypeOf } from "./check.ts";
import type { Level, Policy, PolicyRoute } from "./table.ts";

const READ_BACK_TIMEOUT_MS = 10_000;
const MAX_POLL_INTERVAL_MS = 500;

/** Reads and changes any policy of the table, at one level. */
export class PolicyClient {
  readonly service: WebService;
  readonly level: Level;

  constructor(service: WebService, level: Level) {
    this.service = service;
    this.level = level;
  }

  /** Returns the value that the broker reports for the target itself. */
  async get(policy: Policy, target: string, call: CallOptions, query = ""): Promise<unknown> {
    const { quotaType } = policy;
    if (quotaType !== undefined) return (await this.getQuotas(target, call, query))[quotaType];
    return await this.#request(policy, target, (path) => this.service.policy(`${path}${query}`, call));
  }

  async getQuotas(target: string, call: CallOptions, query = ""): Promise<BacklogQuotaMap> {
    return await this.service.json("GET", `${this.#pathOf(target)}/backlogQuotaMap${query}`, call);
  }

  /** @param readsBack waits until the broker reports the change. It applies a topic's policies asynchronously. */
  async set(
    policy: Policy,
    target: string,
    given: unknown,
    call: CallOptions,
    readsBack: boolean = this.level === "topic",
  ): Promise<void> {
    const route = this.#routeOf(policy);
    const value = checkPolicy(policy, given);
    const content =
      route.via === "query"
        ? { query: { [route.path]: value as number } }
        : { query: { backlogQuotaType: policy.quotaType }, body: value };
    const method = route.via === "PUT" ? "PUT" : "POST";
    const response = await this.#request(policy, target, (path) => this.service.send(method, path, call, content));
    if (!warnOfIgnored(this.service, response) && readsBack) await this.#readBack(policy, target, value, call);
  }

  async remove(
    policy: Policy,
    target: string,
    call: CallOptions,
    readsBack: boolean = this.level === "topic",
  ): Promise<void> {
    const { remove, unset } = this.#routeOf(policy);
    if (remove === "reset") return await this.set(policy, target, unset, call, readsBack);
    const query = { backlogQuotaType: policy.quotaType };
    await this.#request(policy, target, (path) => this.service.send("DELETE", path, call, { query }));
    if (readsBack) await this.#readBack(policy, target, unset, call);
  }

  async #readBack(policy: Policy, target: string, expected: unknown, call: CallOptions): Promise<void> {
    const end = performance.now() + READ_BACK_TIMEOUT_MS;
    for (let delayMs = 10; ; delayMs = Math.min(delayMs * 2, MAX_POLL_INTERVAL_MS)) {
      const reported = await this.get(policy, target, call);
      if (isSameValue(policy, expected, reported)) return;
      if (performance.now() > end) {
        const state = `the broker accepted the change, but reports ${formatJson(reported ?? null)}`;
        throw new TimeoutError(
          `timed out after ${READ_BACK_TIMEOUT_MS} ms waiting for ${policy.name} of ${target}: ${state}`,
        );
      }
      await setTimeout(delayMs);
    }
  }

  async #request<T>(policy: Policy, target: string, send: (path: string) => Promise<T>): Promise<T> {
    const { path, since } = this.#routeOf(policy);
    try {
      return await send(`${this.#pathOf(target)}/${path}`);
    } catch (error) {
      // The 404 for a missing topic or namespace names it, and that for a missing route does not.
      const lacksRoute =
        error instanceof PulsarAdminError &&
        [404, 405].includes(error.status) &&
        !/topic |namespace /i.test(error.reason);
      if (since === undefined || !lacksRoute) throw error;
      const reason = `this broker has no such ${this.level} policy; set it on the namespace, or use Pulsar ${since}`;
      throw new PulsarAdminError(`${policy.name} of ${target}`, 405, reason);
    }
  }

  #routeOf(policy: Policy): PolicyRoute {
    const route = policy[this.level];
    if (route === undefined) throw invalidArgument("policy", policy.name, `a ${this.level} policy`);
    return route;
  }

  #pathOf(target: string): string {
    if (this.level === "namespace") return namespacePath(target);
    const { isPartition, partitionedTopic, namespace } = parseAnyTopic(target);
    if (!isPartition && !isScalable(target)) return topicPath(target);
    const [kind, owner] = isScalable(target) ? ["scalable topic", namespace] : ["partition", partitionedTopic];
    const problem = `${JSON.stringify(target)} is a ${kind}, which has no policies of its own`;
    throw new InvalidTopicNameError(`${problem}; use those of ${owner.toString()}`);
  }
}

/** Warns if the embedded broker left out part of a request, and returns whether it did. */
export function warnOfIgnored(service: WebService, { headers }: HttpResponse): boolean {
  const ignored = headers["x-pulsewire-ignored"];
  if (ignored !== undefined) service.warn(`the embedded broker does not enforce ${String(ignored)}`);
  return ignored !== undefined;
}

/** Compares the known fields that `expected` has. */
export function isSameValue(policy: Policy, expected: unknown, reported: unknown): boolean {
  const type = valueTypeOf(policy);
  if (type.kind !== "object" || expected === undefined || reported === undefined) {
    return comparable(expected) === comparable(reported);
  }
  const [wanted, found] = [expected as Record<string, unknown>, reported as Record<string, unknown>];
  return Object.keys(type.fields).every(
    (name) => wanted[name] === undefined || comparable(wanted[name]) === comparable(found[name]),
  );
}

function comparable(value: unknown): unknown {
  // The embedded broker stores no larger integer.
  if (typeof value === "bigint") return Math.min(Number(value), Number.MAX_SAFE_INTEGER);
  if (Array.isArray(value)) return JSON.stringify(value.map(String).sort());
  return value === "UNDEFINED" ? undefined : value;
}
