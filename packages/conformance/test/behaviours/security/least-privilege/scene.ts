import { randomBytes } from "node:crypto";
import { namespacePath } from "@pulsewire/admin";
import { type Logger, type ProducerOptions, type PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { Deferred, reasonOf, silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import type { BehaviourContext } from "../../../../src/suite/behaviour-context.ts";
import { eventually } from "../../../../src/suite/eventually.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";

export type Context = BehaviourContext<OwnBroker>;

type Action = "produce" | "consume";

/** The subscriptions and grants that a role needs on one topic. */
interface TopicNeeds {
  readonly topic: string;
  readonly partitions?: number | undefined;
  readonly subscription?: string;
  readonly grants?: readonly Action[];
  /** Gets the grants. Default: the scene's role. */
  readonly role?: string;
}

/** Something else that an operator provides. */
interface OtherNeed {
  readonly provide: () => Promise<unknown>;
  /** Matches the error without it. */
  readonly cause: RegExp;
}

interface Plan {
  readonly topics: readonly TopicNeeds[];
  readonly others?: readonly OtherNeed[];
  /** Matches the error without a grant. Default: the advice to grant it. */
  readonly denial?: RegExp;
  /** Uses the feature. Rejects, or logs an error, if something is missing. */
  readonly run: () => Promise<unknown>;
}

/** A new role with its own topics, in a namespace where subscription names must start with the role. */
export class Scene {
  readonly context: Context;
  readonly namespace: string;
  readonly role = `team${randomBytes(4).toString("hex")}`;
  readonly subscription = `${this.role}-billing`;
  /** Rejects with the first error that the role's client logs. */
  readonly failure = new Deferred<never>();
  readonly logger: Logger;

  constructor(context: Context, namespace: string) {
    this.context = context;
    this.namespace = namespace;
    const log: Logger["error"] = (text, fields) => {
      if (fields?.["error"] !== undefined) this.fail(`${text}: ${reasonOf(fields["error"])}`);
    };
    this.logger = { ...silentLogger, warn: log, error: log };
    this.failure.promise.catch(() => {});
  }

  static async createNamespace({ admin }: Context): Promise<string> {
    const namespace = `public/least-${randomBytes(6).toString("hex")}`;
    await admin.namespaces.createNamespace(namespace);
    await admin.request("POST", `${namespacePath(namespace)}/subscriptionAuthMode`, { body: "Prefix" });
    return namespace;
  }

  /** Ignores the failures that a test's own handler causes. */
  fail(text: string): void {
    if (!/unusable( \[\w+\])?$/u.test(text)) this.failure.reject(new Error(text));
  }

  topic(name: string, domain = "persistent"): string {
    return `${domain}://${this.namespace}/${this.role}-${name}`;
  }

  settings(role = this.role): { serviceUrl: string; authentication: TokenAuthentication } {
    const { broker } = this.context;
    return { serviceUrl: broker.serviceUrl, authentication: new TokenAuthentication(broker.token(role)) };
  }

  connect(): PulsarClient {
    return this.context.connect({ ...this.settings(), logger: this.logger });
  }

  /** Publishes as the superuser, if the topic exists. */
  async publish(topic: string, text: string, options: Partial<ProducerOptions> = {}): Promise<void> {
    const producer = await this.context
      .connect(this.settings("admin"))
      .createProducer({ ...options, topic })
      .catch(() => undefined);
    await producer?.send({ key: "key", value: Buffer.from(text) });
  }

  grantOnNamespace(actions: readonly Action[], namespace = this.namespace, role = this.role): Promise<void> {
    // Apache Pulsar fails concurrent changes to the policies of one namespace.
    return eventually(() => this.context.admin.namespaces.grantPermissionOnNamespace(namespace, role, [...actions]));
  }

  async create({ topic, partitions, subscription, grants = [], role = this.role }: TopicNeeds): Promise<void> {
    const { admin } = this.context;
    await admin.declareTopics([{ topic, partitions, subscriptions: subscription === undefined ? [] : [subscription] }]);
    if (grants.length > 0) await eventually(() => admin.topics.grantPermission(topic, role, [...grants]));
  }
}

/** Returns the plan without each of its needs in turn, and what the error must say then. */
function omissions(
  scene: Scene,
  { topics, others = [], denial }: Plan,
): { setup: () => Promise<void>; says: RegExp[] }[] {
  const provide = async (needs: readonly TopicNeeds[], rest: readonly OtherNeed[]): Promise<void> => {
    for (const each of needs) await scene.create(each);
    for (const each of rest) await each.provide();
  };
  const found = [{ setup: () => provide(topics, others), says: [] as RegExp[] }];
  for (const needs of topics) {
    const { topic, subscription, grants = [] } = needs;
    const without = (changed: TopicNeeds) => () =>
      provide(
        topics.map((each) => (each === needs ? changed : each)),
        others,
      );
    const name = new RegExp(topic.replace(/^.*:\/\//u, ""), "u");
    // A missing topic cannot have grants, and its absence is only revealed to a role that has one.
    const grantAll = async (): Promise<void> => {
      for (const { role } of topics) await scene.grantOnNamespace(["produce", "consume"], scene.namespace, role);
    };
    const inherited = { provide: grantAll, cause: /./u };
    const rest = topics.filter((each) => each.topic !== topic);
    if (topics.find((each) => each.topic === topic) === needs)
      found.push({ setup: () => provide(rest, [...others, inherited]), says: [name, /not ?found|does not exist/iu] });
    if (subscription !== undefined) {
      const { subscription: _, ...bare } = needs;
      found.push({ setup: without(bare), says: [name, /Subscription does not exist|initial subscription/u] });
    }
    for (const action of grants) {
      const says = [name, denial ?? new RegExp(`grant .*"${action}"`, "u")];
      found.push({ setup: without({ ...needs, grants: grants.filter((each) => each !== action) }), says });
    }
  }
  for (const need of others) {
    found.push({
      setup: () =>
        provide(
          topics,
          others.filter((each) => each !== need),
        ),
      says: [need.cause],
    });
  }
  return found;
}

/** Checks that a feature works with what its plan lists, and that it reports the cause if any one item is missing. */
export function row(
  behaviour: DeclareBehaviour<OwnBroker>,
  feature: string,
  planOf: (scene: Scene) => Plan,
  minVersion = "4.0",
): void {
  const body = async (context: Context): Promise<void> => {
    if (!context.since(minVersion)) return;
    const namespace = await Scene.createNamespace(context);
    const problems: string[] = [];
    for (let index = 0; ; index++) {
      const scene = new Scene(context, namespace);
      const plan = planOf(scene);
      const omission = omissions(scene, plan)[index];
      if (omission === undefined) break;
      await omission.setup();
      const outcome = await Promise.race([plan.run(), scene.failure.promise]).then(() => "works", reasonOf);
      const says = index === 0 ? [/^works$/u] : omission.says;
      if (!says.every((text) => text.test(outcome))) problems.push(`expected ${says.join(" and ")}, got: ${outcome}`);
    }
    expect(problems).toEqual([]);
  };
  behaviour(`needs exactly the documented topics and grants for ${feature}`, body, 120_000);
}
