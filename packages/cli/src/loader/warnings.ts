// Reports where a loaded file may give another result than the user's compiled application.
import { realpathSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { conditionWarnings } from "./custom-conditions.ts";
import { compilesToCommonJs, importOrderWarnings } from "./import-order.ts";
import { loadedFiles } from "./loaded-files.ts";

/** Call before the file loads. Returns a function for afterwards, which resolves with the warnings. */
export function prepareWarnings(file: string): () => Promise<string[]> {
  const entry = realpathSync(file);
  const environment = { ...process.env };
  return async () => {
    const { commonJs, esModules } = await loadedFiles();
    // Node runs a TypeScript file with imports as an ES module if its package has no "type".
    for (const path of esModules.filter(compilesToCommonJs)) (await import("./jiti.ts")).inspectImportOrder(path);
    return [
      ...conditionWarnings(entry, [...commonJs, ...esModules]),
      ...importOrderWarnings(!isDeepStrictEqual({ ...process.env }, environment)),
    ];
  };
}
