import { type CallOptions, NotSupportedError } from "@pulsewire/client";
import { QUEUE_MEMBER } from "@pulsewire/client/internal";
import { withDomain } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "../errors.ts";
import { parseAnyTopic } from "../paths.ts";
import { ifPermitted, mapLimited, unlessMissing } from "../requests.ts";
import type { ScalableSubscriptionStats, ScalableTopicStats } from "../scalable-metadata.ts";
import { Topics } from "../topics.ts";
import type { Content, HttpMethod, WebService } from "../web-service.ts";
import { escapedPath, listPath, scalablePath, unescapedPath } from "./names.ts";

/** A segment, as the topic's statistics describe it. */
export interface Segment {
  readonly id: number;
  /** A `segment://` name, or the `persistent://` name that it had before a migration. */
  readonly name: string;
  readonly state: "ACTIVE" | "SEALED";
  readonly parentIds?: readonly number[];
  readonly sealedAt?: string;
  /** Missing if the broker could not read the segment's statistics. */
  readonly terminated?: boolean;
}

export interface Inspection {
  /** Parents come before their children. */
  readonly segments: readonly Segment[];
  readonly producerCount: number;
  readonly subscriptions: ReadonlyMap<string, ScalableSubscriptionStats>;
}

/** Sends the requests that one public call makes about a scalable topic. */
export class TopicCall {
  /** The `topic://` name. */
  readonly name: string;
  /** The `persistent://` name. */
  readonly classicName: string;
  readonly options: CallOptions;
  readonly service: WebService;
  readonly classic: Topics;
  #path: Promise<string> | undefined;

  /** @param takes the call's options besides `signal` */
  constructor(service: WebService, topic: string, options: CallOptions | undefined, takes?: readonly string[]) {
    this.options = service.callOptions(options, takes);
    // Rejects an invalid name before any request.
    unescapedPath(topic);
    this.classicName = parseAnyTopic(topic).toString();
    this.name = withDomain("topic", this.classicName);
    this.service = service;
    this.classic = new Topics(service);
  }

  async send(method: HttpMethod, route: string, content?: Content): Promise<void> {
    await this.#explain(this.service.send(method, await this.#pathOf(route), this.options, content));
  }

  /** Sends a request that creates the topic. */
  async create(method: HttpMethod, route: string, content: Content): Promise<void> {
    await this.#explain(this.service.send(method, `${escapedPath(this.name)}${route}`, this.options, content));
  }

  async get<T>(route: string): Promise<T> {
    return await this.#explain(this.service.json<T>("GET", await this.#pathOf(route), this.options));
  }

  async policy<T>(route: string): Promise<T | undefined> {
    return await this.#explain(this.service.policy<T>(await this.#pathOf(route), this.options));
  }

  /** Returns the topic's state, or undefined if the role may not read it. */
  async inspect(): Promise<Inspection | undefined> {
    const stats = await this.ifPermitted(this.get<ScalableTopicStats>("/stats"));
    if (stats === undefined) return undefined;
    const layout = stats["layout"] as { readonly segments: Readonly<Record<string, Omit<Segment, "id">>> };
    const segments = Object.entries(layout.segments).map(([id, segment]) => ({ ...segment, id: Number(id) }));
    // The broker leaves out a segment that it cannot read, which then looks unused.
    const unread = segments.filter(({ terminated }) => terminated === undefined);
    const found = await mapLimited(unread, ({ id }) => unlessMissing(this.get(`/segments/${id}/stats`)));
    if (found.some(Boolean)) throw this.error("inspecting", 503, "a segment was unavailable; try again");
    return {
      segments: segments.filter((segment) => !unread.includes(segment)),
      producerCount: stats.producers.length,
      subscriptions: new Map(Object.entries(stats.subscriptions)),
    };
  }

  ifPermitted<T>(request: Promise<T>): Promise<T | undefined> {
    return ifPermitted(this.service, this.name, request);
  }

  /** Returns an error for a problem that the broker does not report, with the status it uses for classic topics. */
  error(action: string, status: number, reason: string): PulsarAdminError {
    return new PulsarAdminError(`${action} ${this.name}`, status, reason);
  }

  async #pathOf(route: string): Promise<string> {
    this.#path ??= scalablePath(this.service, this.name, this.options);
    return `${await this.#path}${route}`;
  }

  /** Finds the cause of a failure whose status is ambiguous. */
  async #explain<T>(request: Promise<T>): Promise<T> {
    try {
      return await request;
    } catch (error) {
      if (!(error instanceof PulsarAdminError)) throw error;
      if (error.status === 404) {
        const namespace = parseAnyTopic(this.name).namespace.toString();
        await listTopics(this.service, namespace, this.options).catch((other: unknown) => {
          if (other instanceof NotSupportedError) throw other;
        });
      }
      // Most routes report a missing topic as this server error.
      if (error.reason.includes("Failed to initialize controller")) {
        await this.service.send("GET", await this.#pathOf(""), this.options);
      }
      throw error;
    }
  }
}

export async function listTopics(service: WebService, namespace: string, options?: CallOptions): Promise<string[]> {
  return await service.json<string[]>("GET", listPath(namespace), options).catch((cause: unknown) => {
    // Pulsar 5 answers with an empty list even if the namespace does not exist.
    if (!(cause instanceof PulsarAdminError && cause.status === 404)) throw cause;
    throw new NotSupportedError("this broker has no scalable topics; they need Apache Pulsar 5 or newer", { cause });
  });
}

export function isLegacy({ name }: Segment): boolean {
  return name.startsWith("persistent:");
}

/** Includes stream consumers that have lost their connection, which the broker keeps for a minute. */
export function consumersOf({ consumers }: ScalableSubscriptionStats): ScalableSubscriptionStats["consumers"] {
  // This registration outlasts the queue consumers that made it.
  return consumers.filter(({ consumerName }) => consumerName !== QUEUE_MEMBER);
}

export function hasConnectedConsumer(subscription: ScalableSubscriptionStats): boolean {
  return consumersOf(subscription).some(({ connected }) => connected !== false);
}
