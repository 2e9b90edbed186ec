import { randomBytes } from "node:crypto";
import { namespacePath, PulsarAdmin, type RoleDeclaration, topicPath } from "@pulsewire/admin";
import { applyChanges, type ClusterPlan, planCluster, readCluster } from "@pulsewire/admin/internal";
import type { PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { reasonOf } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { eventually } from "../../../src/suite/eventually.ts";
import { type Context, Scene } from "../security/least-privilege/scene.ts";
import type { Service } from "./services.ts";

/**
 * Where a policy is set. With `topic` and `global`, the topic has partitions, and a tenant's admin makes the plan. With
 * `namespace`, the topic is new unless a row creates it.
 */
export type Level = "namespace" | "topic" | "global";

/** A tenant with one namespace, which a test prepares, plans and uses. */
export class Site {
  readonly context: Context;
  readonly level: Level;
  readonly tenant = `shop-${randomBytes(5).toString("hex")}`;
  readonly namespace = `${this.tenant}/eu`;
  readonly topic = `persistent://${this.namespace}/orders`;
  readonly #scene: Scene;
  readonly #planner: PulsarAdmin;

  constructor(context: Context, level: Level) {
    this.context = context;
    this.level = level;
    this.#scene = new Scene(context, this.namespace);
    const { authentication } = this.settings(level === "namespace" ? "admin" : "owner");
    this.#planner = new PulsarAdmin({ serviceUrl: context.broker.adminUrl, authentication });
    context.onEnd(() => this.#planner.close());
  }

  get admin(): PulsarAdmin {
    return this.context.admin;
  }

  async create(): Promise<this> {
    const allowedClusters = await this.admin.clusters.getClusters();
    await this.admin.tenants.createTenant(this.tenant, { adminRoles: ["owner"], allowedClusters });
    await this.admin.request("PUT", namespacePath(this.namespace), { body: { bundles: { numBundles: 1 } } });
    if (this.level !== "namespace") await this.admin.topics.createPartitionedTopic(this.topic, 2);
    return this;
  }

  /** An instance of a wildcard role has a name that matches it. */
  settings(role: string): { serviceUrl: string; authentication: TokenAuthentication } {
    return this.#scene.settings(role.replace("*", "1"));
  }

  connect(role: string): PulsarClient {
    // The client retries some refusals until this timeout.
    return this.context.connect({ ...this.settings(role), logger: this.#scene.logger, operationTimeoutMs: 10_000 });
  }

  /** Sets a policy at the site's level. `routes` is `namespace|topic` if the two differ. */
  async set(routes: string, body: unknown, { level = this.level, topic = this.topic, query = {} } = {}): Promise<void> {
    const [forNamespace, forTopic = forNamespace] = routes.split("|");
    const method = routes === "schemaCompatibilityStrategy" ? "PUT" : "POST";
    if (level === "namespace") {
      await eventually(() =>
        this.admin.request(method, `${namespacePath(this.namespace)}/${forNamespace}`, { body, query }),
      );
      return;
    }
    const path = `${topicPath(topic)}/${forTopic}`;
    const scoped = { query: { ...query, isGlobal: level === "global" } };
    const read = () => this.admin.request("GET", path.replace(/backlogQuota$/u, "$&Map"), scoped);
    const before = await read();
    await this.admin.request(method, path, { ...scoped, body });
    await eventually(async () => expect(await read()).not.toEqual(before));
  }

  /** Creates the topic if it is missing, and starts services that the cluster file does not list. */
  async run(...services: Service[]): Promise<void> {
    await this.admin.declareTopics([{ topic: this.topic }]);
    for (const service of services) await service.start(this);
  }

  /** Applies the services' lists, and returns the plan. */
  async apply(services: readonly Service[], allow: readonly string[] = []): Promise<ClusterPlan> {
    const roles: Record<string, RoleDeclaration[]> = {};
    for (const { role, list } of services) roles[role] = [...(roles[role] ?? []), list(this)];
    const needs = await readCluster(roles);
    const plan = await planCluster(this.#planner, needs, { allow, addsPartitions: true });
    await applyChanges(this.#planner, needs, plan.changes, {}, () => {});
    return plan;
  }

  /** Returns "works", or the first error that the work throws or a client logs. */
  outcomeOf(work: () => Promise<unknown>): Promise<string> {
    return Promise.race([work(), this.#scene.failure.promise]).then(() => "works", reasonOf);
  }
}
