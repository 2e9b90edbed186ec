import {
  parseServiceUrl,
  type ScalableAssignedSegment,
  type ScalableConsumerAssignment,
  ScalableConsumerType,
} from "@pulsewire/protocol";
import { formatServiceHost, waitFor } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import type { ClientContext } from "../core/client-context.ts";
import { PulsarError, TimeoutError } from "../errors.ts";
import { Watch, type WatchRequest } from "../session/watch.ts";
import type { LayoutWatch } from "../topics/layout-watch.ts";
import { controllerCandidates } from "./controller-candidates.ts";

/** How long a request that the consumer has given up can still be undone. */
const LATE_RESPONSE_MS = 600_000;

/** Registers a consumer with a topic's controller and tracks the segments assigned to it. */
export class Registration extends Watch {
  /** Undefined until the first assignment. */
  segments: readonly ScalableAssignedSegment[] | undefined;
  readonly #layouts: LayoutWatch;
  readonly #member: { readonly subscription: string; readonly consumerName: string };
  #epoch = -1;
  /** The addresses tried since the last lookup. Undefined if the next attempt starts with one. */
  #tried: Set<string> | undefined;
  /** The connection of the latest request, until it is detached. */
  #requestedOn: Connection | undefined;
  #staysRegistered = false;

  constructor(layouts: LayoutWatch, context: ClientContext, subscription: string, consumerName: string) {
    super("scalable topic watch", layouts.topic, context);
    this.#layouts = layouts;
    this.#member = { subscription, consumerName };
  }

  /** Closes without notifying the controller, which drops the consumer a minute after its connection has closed. */
  abandon(): Promise<void> {
    this.#staysRegistered = true;
    return this.close();
  }

  /** Only the controller accepts the request, so each attempt asks another broker, starting with a lookup's. */
  protected async connect(signal: AbortSignal): Promise<Connection> {
    const { connector, lookup, serviceUrl, logger } = this.context;
    const { topic } = this;
    const tried = this.#tried;
    if (tried !== undefined && serviceUrl !== undefined) {
      const [found] = await Promise.all([lookup.lookup(topic, { signal }), this.#layouts.refresh()]);
      for (const candidate of controllerCandidates(this.#layouts.controller, found, parseServiceUrl(serviceUrl()))) {
        const address = formatServiceHost(candidate);
        if (tried.has(address)) continue;
        tried.add(address);
        // The service URL decides whether the connection uses TLS, whatever the hint.
        const hint = { brokerServiceUrl: `pulsar://${address}`, brokerServiceUrlTls: `pulsar+ssl://${address}` };
        try {
          return await connector.connect(topic, { signal, hint });
        } catch (error) {
          signal.throwIfAborted();
          logger.debug("failed to connect to a possible controller", { topic, address, error });
        }
      }
    }
    this.#tried = new Set();
    return connector.connect(topic, { signal });
  }

  protected async request(connection: Connection, options: WatchRequest, isRefresh: boolean): Promise<void> {
    const { id, topic } = this;
    if (!isRefresh) this.#epoch = -1;
    // An update can arrive together with the response, whose promise settles later.
    let isSuperseded = false;
    this.listen(connection, {
      onAssignment: (assignment) => {
        isSuperseded = true;
        this.#apply(assignment);
      },
    });
    const onSuccess = (): void => {
      isSuperseded = false;
    };
    this.#requestedOn = connection;
    const response = connection.request(
      "SCALABLE_TOPIC_SUBSCRIBE",
      { ...this.#member, topic, consumerId: id, consumerType: ScalableConsumerType.STREAM },
      { ...this.#member, topic, timeoutMs: options.timeoutMs + LATE_RESPONSE_MS, onSuccess },
    );
    // The broker ignores an unsubscribe that arrives while it still checks permissions, and then registers the consumer.
    const isGivenUp = (): boolean => (isRefresh ? this.#requestedOn === undefined : this.#requestedOn !== connection);
    response.then(() => (isGivenUp() ? this.detach(connection) : undefined)).catch(() => {});
    const { signal, timeoutMs } = options;
    const onTimeout = (): PulsarError =>
      new TimeoutError(`timed out after ${Math.round(timeoutMs)} ms waiting for the topic's controller`, {
        ...this.#member,
        topic,
      });
    const { assignment } = await waitFor(response, { clock: this.context.clock, signal, timeoutMs, onTimeout }).catch(
      (error: unknown) => Promise.reject(this.#explain(error)),
    );
    this.#tried = undefined;
    if (!isSuperseded && assignment !== undefined) this.#apply(assignment);
  }

  async detach(connection: Connection): Promise<void> {
    if (this.#requestedOn === connection) this.#requestedOn = undefined;
    if (this.#staysRegistered) return;
    await connection.request("SCALABLE_TOPIC_UNSUBSCRIBE", { consumerId: this.id }, { topic: this.topic });
  }

  #explain(error: unknown): unknown {
    if (!PulsarError.isPulsarError(error) || !error.message.includes("not the leader")) return error;
    const controller = this.#layouts.controller.brokerServiceUrl ?? "another broker";
    error.message += `. The topic's controller is ${controller}: list the address of every broker in serviceUrl`;
    return error;
  }

  #apply({ layoutEpoch, segments = [] }: ScalableConsumerAssignment): void {
    if (layoutEpoch < this.#epoch) return;
    this.#epoch = Number(layoutEpoch);
    this.segments = segments;
    this.onChange();
  }
}
