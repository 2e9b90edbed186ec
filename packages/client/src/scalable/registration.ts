import {
  type ScalableAssignedSegment,
  type ScalableConsumerAssignment,
  ScalableConsumerType,
} from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import type { ClientContext } from "../core/client-context.ts";
import { Watch, type WatchRequest } from "../session/watch.ts";
import type { LayoutWatch } from "../topics/layout-watch.ts";

/** Registers a consumer with a topic's controller and tracks the segments assigned to it. */
export class Registration extends Watch {
  /** Undefined until the first assignment. */
  segments: readonly ScalableAssignedSegment[] | undefined;
  readonly #layouts: LayoutWatch;
  readonly #member: { readonly subscription: string; readonly consumerName: string };
  #epoch = -1;
  #asksController = true;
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

  /**
   * Alternates between the broker that a lookup returns and the controller's own address. Only the controller accepts
   * the request, but its address ignores `listenerName` and may be unreachable.
   */
  protected async connect(signal: AbortSignal): Promise<Connection> {
    this.#asksController = !this.#asksController;
    if (this.#asksController) await this.#layouts.refresh();
    const hint = this.#asksController ? this.#layouts.controller : undefined;
    return this.context.connector.connect(this.topic, { signal, hint });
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
    const { assignment } = await connection.request(
      "SCALABLE_TOPIC_SUBSCRIBE",
      { ...this.#member, topic, consumerId: id, consumerType: ScalableConsumerType.STREAM },
      { ...this.#member, topic, timeoutMs: options.timeoutMs, signal: options.signal, onSuccess },
    );
    if (!isSuperseded && assignment !== undefined) this.#apply(assignment);
  }

  async detach(connection: Connection): Promise<void> {
    if (this.#staysRegistered) return;
    await connection.request("SCALABLE_TOPIC_UNSUBSCRIBE", { consumerId: this.id }, { topic: this.topic });
  }

  #apply({ layoutEpoch, segments = [] }: ScalableConsumerAssignment): void {
    if (layoutEpoch < this.#epoch) return;
    this.#epoch = Number(layoutEpoch);
    this.segments = segments;
    this.onChange();
  }
}
