import type { Logger } from "@pulsewire/client";
import { HeapGuard, type MemoryAccount } from "@pulsewire/client/internal";
import { warnOnce } from "@pulsewire/protocol/internal";
import { tooMany } from "../../http/problem-of.ts";

/** The heap that an idle stream takes for each partition. */
const PARTITION_BYTES = 20 * 1024;
/** The heap that an idle stream takes without its reader. */
const STREAM_BYTES = 20 * 1024;

/** Counts a stream's partitions before it asks the broker for their positions. @throws HttpProblem 503 */
export function holdPartitions(account: MemoryAccount, count: number, logger: Logger): void {
  try {
    account.addFixed(count * PARTITION_BYTES);
  } catch {
    refuse(logger, "use sse.shared() or raise --max-old-space-size");
  }
}

/** Counts a stream until `releaseStream`, since one that shares its reader holds no partitions. @throws HttpProblem 503 */
export function holdStream(logger: Logger): void {
  if (!HeapGuard.shared.take(STREAM_BYTES)) refuse(logger, "raise --max-old-space-size");
}

export function releaseStream(): void {
  HeapGuard.shared.release(STREAM_BYTES);
}

function refuse(logger: Logger, advice: string): never {
  warnOnce(logger, "PULSEWIRE_TOO_MANY_READERS", `the heap has no room for another event stream: ${advice}`);
  throw tooMany(503, "Too many open streams.");
}
