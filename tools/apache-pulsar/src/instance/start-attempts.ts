import { LauncherError } from "../errors.ts";
import { ServiceStartError } from "../process/java-service.ts";
import type { InstanceFolder } from "./instance-folder.ts";

const attempts = 3;

/**
 * Retries startup with new ports if another process takes one first. An instance with existing data can't change ports,
 * so it gets one attempt. Keeps the directory on failure so that the logs can be inspected.
 */
export async function withStartAttempts<T>(
  folder: InstanceFolder,
  hasData: boolean,
  start: () => Promise<T>,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start();
    } catch (error) {
      if (error instanceof ServiceStartError && error.isPortConflict && !hasData && attempt < attempts) {
        await folder.clearData();
        continue;
      }
      // The logs are of no use after an abort or an invalid option.
      const isQuiet = error instanceof LauncherError && (error.code === "ABORTED" || error.code === "INVALID_OPTION");
      if (isQuiet) await folder.close();
      else folder.preserve();
      throw error;
    }
  }
}
