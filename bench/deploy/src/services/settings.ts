import type { Settings } from "./contract.ts";

export const settings = JSON.parse(process.argv[2] ?? "") as Settings;

// Exits with the parent. The pipe is unreferenced, because a graceful shutdown must end the process by itself.
process.stdin
  .on("end", () => process.exit(1))
  .resume()
  .unref();
