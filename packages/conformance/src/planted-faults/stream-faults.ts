import type { Fault } from "./fault.ts";

const CHANNELS = "express/test/sse/channels.test.ts";
const INVALID_VALUES = "express/test/sse/invalid-values.test.ts";
const SNAPSHOTS = "express/test/sse/snapshots.test.ts";

/** Faults in the channels and snapshots of event streams. */
export const STREAM_FAULTS: readonly Fault[] = [
  {
    name: "a page with its own reader gets every user's messages",
    file: "express/src/sse/shared/switching-feed.ts",
    find: "overlap(channelsOf(item), this.#client.channels)",
    replace: "overlap(undefined, this.#client.channels)",
    caughtBy: CHANNELS,
  },
  {
    name: "a page skips its own messages that have left the history",
    file: "express/src/sse/shared/dropped-channels.ts",
    find: "this.#lastIds.get(name) ?? since",
    replace: "since",
    caughtBy: CHANNELS,
  },
  {
    name: "a shared reader starts after the position of a page that resumes with it",
    file: "express/src/sse/positions/position.ts",
    find: "isLater(one, other) ? other : one",
    replace: "isLater(one, other) ? one : other",
    caughtBy: CHANNELS,
  },
  {
    name: "a page misses what is published while its snapshot loads",
    file: "express/src/sse/reloads/snapshot-feed.ts",
    find: "    this.#isDue = false;",
    replace: "    await this.#source.restart();\n    this.#isDue = false;",
    caughtBy: SNAPSHOTS,
  },
  {
    name: "a page that joins a channel resumes without that channel's state",
    file: "express/src/sse/reloads/snapshot-feed.ts",
    find: "JSON.stringify([topics, channels])",
    replace: "JSON.stringify([topics])",
    caughtBy: SNAPSHOTS,
  },
  {
    name: "a page's position passes a gap before it has the new snapshot",
    file: "express/src/sse/response/event-stream.ts",
    find: "without that snapshot.\n      return this.#feed.id;",
    replace: "without that snapshot.\n      return id;",
    caughtBy: SNAPSHOTS,
  },
  {
    name: "a page still lacks a row after it has moved to a server that accepts the row",
    file: "express/src/sse/reloads/snapshot-feed.ts",
    find: "snapshot.invalidRows === 0",
    replace: "true",
    caughtBy: INVALID_VALUES,
  },
  {
    name: "each invalid message makes a page repeat its query",
    file: "express/src/sse/reloads/snapshot-feed.ts",
    find: "if (waitMs > 0)",
    replace: "if (waitMs > Number.MAX_VALUE)",
    caughtBy: INVALID_VALUES,
  },
  {
    name: "a page gets the data of a message whose channel came from an invalid value",
    file: "express/src/sse/events/event-data.ts",
    find: "    rejected.add(message);",
    replace: "",
    caughtBy: INVALID_VALUES,
  },
];
