// Pulsar fails a request for a partitioned topic as soon as one partition lacks the resource, after changing some others.
import type { CallOptions } from "@pulsewire/client";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "./errors.ts";
import { parseTopic, partitionsOf, topicPath } from "./paths.ts";
import { ifPermitted, mapLimited, unlessMissing } from "./requests.ts";
import type { PartitionedTopicMetadata, PartitionedTopicStats, TopicStats } from "./stats.ts";
import type { Content, HttpMethod, WebService } from "./web-service.ts";

/** Sends the requests that one public call makes about a classic topic and its partitions. */
export class ClassicCall {
  /** The full name. */
  readonly name: string;
  /** -1 unless the name is a partition's. */
  readonly partitionIndex: number;
  readonly options: CallOptions;
  readonly service: WebService;

  /** @param takes the call's options besides `signal` */
  constructor(service: WebService, topic: string, options: CallOptions | undefined, takes?: readonly string[]) {
    const name = parseTopic(topic);
    this.name = name.toString();
    this.partitionIndex = name.partitionIndex;
    this.options = service.callOptions(options, takes);
    this.service = service;
  }

  async send(method: HttpMethod, path: string, content?: Content): Promise<void> {
    await this.service.send(method, path, this.options, content);
  }

  get<T>(route: string, topic: string = this.name): Promise<T> {
    return this.service.json("GET", `${topicPath(topic)}${route}`, this.options);
  }

  /** Reads what only serves a check. Returns undefined if it is missing or the role may not read it. */
  find<T>(route: string, topic: string = this.name): Promise<T | undefined> {
    return ifPermitted(this.service, this.name, unlessMissing(this.get<T>(route, topic)));
  }

  /** Returns the names of the partitions, or none if the topic is not known to be partitioned. */
  async partitions(): Promise<string[]> {
    if (this.partitionIndex >= 0) return [];
    const count = (await this.find<PartitionedTopicMetadata>("/partitions"))?.partitions ?? 0;
    return count === 0 ? [] : partitionsOf(this.name, count);
  }

  /**
   * Changes the topic, or each of its partitions. Returns the partitions on which the change found nothing, and rejects
   * if that is all of them.
   */
  async changeEach(change: (topic: string) => Promise<void>, known?: readonly string[]): Promise<string[]> {
    const partitions = known ?? (await this.partitions());
    if (partitions.length === 0) {
      await change(this.name);
      return [];
    }
    const errors = await mapLimited(partitions, (partition) =>
      change(partition).catch((error: unknown) => {
        if (error instanceof PulsarAdminError && error.code === "NOT_FOUND") return error;
        throw error;
      }),
    );
    if (errors.every(Boolean)) throw errors[0];
    return partitions.filter((_, index) => errors[index]);
  }

  /** Returns the statistics of each partition that the broker could read. */
  async partitionStats(): Promise<Map<string, TopicStats>> {
    return new Map(Object.entries((await this.find<PartitionedTopicStats>("/partitioned-stats"))?.partitions ?? {}));
  }

  /** Returns the partitions among these that have not been created, or have been deleted. */
  async missingOf(partitions: readonly string[]): Promise<string[]> {
    // The partitions of a non-persistent topic only exist while they are in use.
    if (isNonPersistent(this.name)) return [...partitions];
    const found = await mapLimited(partitions, (partition) => unlessMissing(this.get("/partitions", partition)));
    return partitions.filter((_, index) => found[index] === undefined);
  }

  error(action: string, status: number, reason: string): PulsarAdminError {
    return new PulsarAdminError(`${action} ${this.name}`, status, reason);
  }
}
