// Imports a user's file. Node tries first, so a project that Node can run gives the same result here.
import { realpathSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { codeOf } from "../errors.ts";

const LOADER_CODES = /MODULE|IMPORT|TYPESCRIPT|FILE_EXTENSION|ERR_REQUIRE_|ERR_PACKAGE_/;
const COMMONJS_NAMES = /^(__dirname|__filename|require|module|exports) is not defined/;
const LOADER_WARNINGS = /load (an|the) ES module|^Module type of|^Type Stripping|^Promise rejection was handled/;

/**
 * Passes the file's default export to `read`. For CommonJS, that is `module.exports`. The fallback covers `read` too,
 * because the export may hold the promise of an `import()`.
 */
export async function importFile<T>(file: string, read: (exported: unknown) => Promise<T>): Promise<T> {
  const path = realpathSync(file);
  hideLoaderWarnings();
  try {
    return await read((await import(pathToFileURL(path).href)).default);
  } catch (error) {
    if (!needsCompiler(error)) throw error;
    return await read(await (await import("./jiti.ts")).importWithJiti(path));
  }
}

function needsCompiler(error: unknown): boolean {
  if (error instanceof ReferenceError && COMMONJS_NAMES.test(error.message)) return true;
  // Importing a type without `type` is also a SyntaxError.
  return error instanceof SyntaxError || LOADER_CODES.test(codeOf(error) ?? "");
}

/**
 * Node advises `"type": "module"`, which would break the project, and warns of a rejection that the command has reported.
 * Both can come after the import has failed, so the filter stays.
 */
function hideLoaderWarnings(): void {
  for (const listener of process.listeners("warning")) {
    process.off("warning", listener).on("warning", (warning) => {
      if (!LOADER_WARNINGS.test(warning.message)) listener(warning);
    });
  }
}
