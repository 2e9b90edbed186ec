import { parseBoundedJson } from "@pulsewire/protocol/internal";

/**
 * A process's note that it is working on an entry: `<entry key>|<activity>`. It is withdrawn once the work has ended,
 * so a mark that stays shows a crash.
 */
export type Mark = `${string}|${Activity}`;

/**
 * The work that a mark stands for. `held` means that the process has the entry as a whole. The others end with a
 * message's batch index, and mean that the message is running, is running alone, or has been dead-lettered.
 */
export type Activity = "held" | `${"running" | "alone" | "deadLettered"} ${number}`;

/** All marks of one process. Other processes may republish a record, and leave out the marks of finished work. */
export interface CrashRecord {
  readonly process: string;
  /** Only the process itself raises this, so a higher version shows that it is alive. */
  readonly version: number;
  readonly writtenAt: number;
  readonly marks: readonly Mark[];
  /** The processes that this record asks to show that they are alive, by publishing a new record. See `RollCall`. */
  readonly asks?: readonly string[];
}

/**
 * Records expire at this age. That removes marks that are never withdrawn, such as those of an entry that was
 * acknowledged just before a crash.
 */
const MAX_AGE_MS = 24 * 3_600_000;

/** Parses a record's JSON. Returns undefined for anything else, such as the plain counts of earlier releases. */
export function parseCrashRecord(text: string): CrashRecord | undefined {
  try {
    const record = parseBoundedJson(text) as CrashRecord;
    const { process, version, writtenAt, marks, asks = [] } = record;
    const hasLists = Array.isArray(marks) && Array.isArray(asks);
    const hasTexts = hasLists && [process, ...marks, ...asks].every((each) => typeof each === "string");
    return hasTexts && Number.isFinite(version) && Number.isFinite(writtenAt) ? record : undefined;
  } catch {
    return undefined;
  }
}

/** Holds the current record of each process. Applying records out of order or twice gives the same result. */
export class CrashRecords {
  readonly #byProcess: Map<string, { version: number; writtenAt: number; marks: Set<Mark> }> = new Map();
  /** For each entry, the activities of each process. */
  readonly #byEntry: Map<string, Map<string, Set<Activity>>> = new Map();

  get hasMarks(): boolean {
    return this.#byEntry.size > 0;
  }

  get(process: string): CrashRecord | undefined {
    const known = this.#byProcess.get(process);
    return known && { process, ...known, marks: [...known.marks] };
  }

  versionOf(process: string): number | undefined {
    return this.#byProcess.get(process)?.version;
  }

  activitiesOn(entry: string): ReadonlyMap<string, ReadonlySet<Activity>> | undefined {
    return this.#byEntry.get(entry);
  }

  apply({ process, version, writtenAt, marks: given }: CrashRecord): void {
    const known = this.#byProcess.get(process);
    if (known !== undefined && version < known.version) return;
    const marks = new Set(given);
    for (const mark of known?.marks ?? []) if (!marks.has(mark)) this.remove(process, mark);
    if (version === known?.version) return;
    this.#byProcess.set(process, { version, writtenAt, marks });
    for (const [entry, activity] of given.map(partsOf)) {
      const processes = this.#byEntry.get(entry) ?? new Map<string, Set<Activity>>();
      this.#byEntry.set(entry, processes.set(process, (processes.get(process) ?? new Set()).add(activity)));
    }
  }

  /** Removes a process's mark, and returns whether the process had it. */
  remove(process: string, mark: Mark): boolean {
    if (this.#byProcess.get(process)?.marks.delete(mark) !== true) return false;
    const [entry, activity] = partsOf(mark);
    const processes = this.#byEntry.get(entry);
    const activities = processes?.get(process);
    activities?.delete(activity);
    if (activities?.size === 0) processes?.delete(process);
    if (processes?.size === 0) this.#byEntry.delete(entry);
    return true;
  }

  expire(now: number): void {
    for (const [process, { writtenAt, marks }] of this.#byProcess) {
      if (now - writtenAt <= MAX_AGE_MS) continue;
      for (const mark of marks) this.remove(process, mark);
      this.#byProcess.delete(process);
    }
  }
}

function partsOf(mark: Mark): [entry: string, activity: Activity] {
  const at = mark.lastIndexOf("|");
  return [mark.slice(0, at), mark.slice(at + 1) as Activity];
}
