import { setTimeout as sleep } from "node:timers/promises";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { followEvents } from "@pulsewire/websocket/events";
import type { Row } from "./database.ts";
import type { Dice } from "./dice.ts";
import type { PageKind, PageModel } from "./page-model.ts";

export interface Page {
  readonly name: string;
  readonly kind: PageKind;
  readonly model: PageModel;
  /** Whether the page has the old definition. */
  readonly isOld: boolean;
  /** The channels that the next connection asks for, in its token. */
  channels: readonly string[];
  /** Set from a timeout until the page is connected again. */
  hasTimedOut?: boolean;
}

interface Visit {
  readonly url: string;
  readonly topic: TopicDefinition<Row>;
  readonly dice: Dice;
  readonly signal: AbortSignal;
}

/** Follows the route until the signal aborts, and passes everything to the page's model. Never rejects. */
export async function visit(page: Page, options: Visit): Promise<void> {
  let ending = "the stream ended";
  try {
    await (page.kind === "plain" ? followPlain : follow)(page, options);
  } catch (error) {
    ending = `the stream failed: ${String(error)}`;
  }
  if (!options.signal.aborted) page.model.fail(ending);
}

function follow(page: Page, { url, topic, dice, signal }: Visit): Promise<void> {
  const { model } = page;
  const isSlow = dice.oneIn(5);
  let channels = page.channels;
  return followEvents(url, {
    topic,
    signal,
    token: () => {
      channels = page.channels;
      return String(channels);
    },
    onStateChange: ({ state, error }) => {
      page.hasTimedOut = state !== "ready" && (page.hasTimedOut === true || error?.code === "TIMEOUT");
      if (state === "ready") model.onReady(channels);
      else if (error !== undefined) model.trace.push(error.message);
    },
    onMessage: async ({ value, key }) => {
      model.onMessage(value?.key ?? key ?? "", value);
      if (isSlow && dice.oneIn(10)) await sleep(dice.below(40));
    },
    onGap: ({ code }) => model.onGap(code),
    onSnapshot: page.kind === "snapshots" ? (rows) => model.onSnapshot(rows) : undefined,
  });
}

/** Behaves like an `EventSource` that also reconnects after an error status. */
async function followPlain(page: Page, { url, topic, signal }: Visit): Promise<void> {
  const { model } = page;
  for (let id = ""; !signal.aborted; await sleep(10)) {
    const { channels } = page;
    const headers = { Accept: "text/event-stream", Authorization: `Bearer ${channels.join()}`, "Last-Event-ID": id };
    let isReady = false;
    for await (const block of blocksOf(url, { headers, signal })) {
      const field = (name: string): string | undefined => new RegExp(`^${name}: ?(.*)$`, "m").exec(block)?.[1];
      const [newId, type, data] = [field("id"), field("event"), field("data")];
      if (newId === undefined && data === undefined) continue;
      if (!isReady) model.onReady(channels);
      isReady = true;
      id = newId ?? id;
      if (type === "pulsewire-gap") model.onGap(JSON.parse(data ?? "").code);
      else if (type === undefined && data !== undefined && data !== "null") {
        const row = topic.parse(data);
        model.onMessage(row.key, row);
      }
    }
  }
}

/** Yields the complete blocks of one response. */
async function* blocksOf(url: string, init: RequestInit): AsyncGenerator<string> {
  let text = "";
  try {
    for await (const chunk of (await fetch(url, init)).body ?? []) {
      const blocks = (text + Buffer.from(chunk).toString()).split("\n\n");
      text = blocks.pop() ?? "";
      yield* blocks;
    }
  } catch {
    // The connection was cut.
  }
}
