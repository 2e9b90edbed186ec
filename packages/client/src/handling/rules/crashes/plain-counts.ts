// Reads what releases up to a38b37f4 stored in the crash topic: a number for each entry and for each of its messages.
import type { Message } from "../../../message.ts";
import type { CallOptions } from "../../../options/call-options.ts";
import type { HandlingClient } from "../../services.ts";
import type { Activity, CrashRecord, CrashRecords } from "./crash-records.ts";

/** Those releases ignored older counts. */
const MAX_AGE_MS = 7 * 24 * 3_600_000;
/** The count of a message whose dead letter is stored. */
const DEAD_LETTERED = Number.MAX_SAFE_INTEGER;
/** Limits the work for a message that only looks like a count. */
const MAX_COUNT = 1000;
/** `<topic> <ledger>:<entry> <publish time>`, and the batch index if the count is a message's. */
const KEY = /^(.+ \d+:\d+ \d+)(?: (-?\d+))?$/;
/** A reader that skips an encrypted record would wait for the next message. */
const KEEPS_ENCRYPTED = { cryptoFailureAction: "CONSUME" } as const;

export interface PlainCount {
  readonly entry: string;
  /** Undefined if the count is for the whole entry. */
  readonly index: number | undefined;
  /** 0 clears the count. */
  readonly crashes: number;
  readonly publishTime: number;
}

export function parsePlainCount({ key = "", data, publishTime }: Message<Uint8Array>): PlainCount | undefined {
  const [, entry, index] = KEY.exec(key) ?? [];
  const crashes = Number(data.toString());
  if (entry === undefined || !Number.isSafeInteger(crashes) || crashes < 0) return undefined;
  return { entry, index: index === undefined ? undefined : Number(index), crashes, publishTime };
}

export async function readLastMessage(
  client: HandlingClient,
  topic: string,
  call: CallOptions,
): Promise<Message<Uint8Array> | undefined> {
  const start = { startMessageId: "latest", startMessageIdInclusive: true } as const;
  const reader = await client.createReader({ topic, ...start, ...KEEPS_ENCRYPTED }, call);
  try {
    return (await reader.hasMessageAvailable(call)) ? await reader.readNext(call) : undefined;
  } finally {
    reader.close().catch(() => {});
  }
}

/** Reads the counts with which a partition begins. Any later ones are among the records that each instance follows. */
export async function* readPlainCounts(
  client: HandlingClient,
  topic: string,
  call: CallOptions,
): AsyncIterable<PlainCount> {
  const start = { startMessageFromRollbackDurationMs: MAX_AGE_MS };
  const reader = await client.createReader({ topic, ...start, ...KEEPS_ENCRYPTED }, call);
  try {
    while (await reader.hasMessageAvailable(call)) {
      const count = parsePlainCount(await reader.readNext(call));
      if (count === undefined) return;
      yield count;
    }
  } finally {
    reader.close().catch(() => {});
  }
}

/** Returns a record for each crash that the count stands for, and an empty one for each that it clears. */
export function recordsOfCount(count: PlainCount, known: CrashRecords, now: number): CrashRecord[] {
  const { entry, index, publishTime: version } = count;
  const activities = activitiesOf(count);
  const records: CrashRecord[] = [];
  for (let number = 0; ; number++) {
    const process = `${entry} ${index ?? "all"} #${number}`;
    const activity = activities[number];
    if (activity === undefined && known.versionOf(process) === undefined) return records;
    records.push({ process, version, writtenAt: now, marks: activity === undefined ? [] : [`${entry}|${activity}`] });
  }
}

function activitiesOf({ index, crashes }: PlainCount): Activity[] {
  if (index === undefined) return crashes > 0 ? ["held"] : [];
  if (crashes === DEAD_LETTERED) return [`deadLettered ${index}`];
  // A message's count includes its entry's crash, and only reached `maxCrashes` while the message ran alone.
  return Array.from({ length: Math.min(crashes, MAX_COUNT) - 1 }, (): Activity => `alone ${index}`);
}
