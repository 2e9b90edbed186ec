import { addCleanup } from "../serve.ts";

export interface ReceivedEvent {
  readonly id: string;
  readonly event: string | undefined;
  readonly data: string;
}

/** An SSE client that tracks the last event id like a browser, but does not reconnect automatically. */
export class EventClient {
  readonly response: Response;
  /** Per the standard, blocks without data also update this. */
  lastEventId = "";
  readonly #events: AsyncGenerator<ReceivedEvent, undefined>;
  readonly #gone: AbortController;

  private constructor(response: Response, gone: AbortController) {
    this.response = response;
    this.#gone = gone;
    this.#events = this.#parse();
  }

  static async connect(url: string, lastEventId = ""): Promise<EventClient> {
    const gone = new AbortController();
    addCleanup(() => gone.abort());
    const headers: Record<string, string> = lastEventId === "" ? {} : { "Last-Event-ID": lastEventId };
    return new EventClient(await fetch(url, { headers, signal: gone.signal }), gone);
  }

  /** Resolves with undefined when the server ends the stream. */
  async next(): Promise<ReceivedEvent | undefined> {
    return (await this.#events.next()).value;
  }

  async take(count: number): Promise<ReceivedEvent[]> {
    const events: ReceivedEvent[] = [];
    while (events.length < count) {
      const event = await this.next();
      if (event === undefined) throw new Error(`the stream ended after ${events.length} events`);
      events.push(event);
    }
    return events;
  }

  close(): void {
    this.#gone.abort();
  }

  async *#parse(): AsyncGenerator<ReceivedEvent, undefined> {
    let text = "";
    const decoder = new TextDecoder();
    for await (const chunk of this.response.body ?? []) {
      const blocks = (text + decoder.decode(chunk, { stream: true })).split("\n\n");
      text = blocks.pop() ?? "";
      for (const block of blocks) {
        const valuesOf = (field: string): string[] =>
          block.split("\n").flatMap((line) => (line.startsWith(`${field}: `) ? [line.slice(field.length + 2)] : []));
        const data = valuesOf("data");
        this.lastEventId = valuesOf("id")[0] ?? this.lastEventId;
        if (data.length > 0) yield { id: this.lastEventId, event: valuesOf("event")[0], data: data.join("\n") };
      }
    }
    return undefined;
  }
}
