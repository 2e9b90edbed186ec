// Warns when an import took a package's build, although the tsconfig's `customConditions` select its source.
import { relative } from "node:path";
import { compilerOptionsOf, packageOf } from "./project-settings.ts";

/** Returns one warning for each condition that would have chosen another file than one in `loaded`. */
export function conditionWarnings(entry: string, loaded: readonly string[]): string[] {
  const conditions = [compilerOptionsOf(entry)?.["customConditions"]].flat().filter((each) => typeof each === "string");
  return conditions.flatMap((condition) => {
    const builds = loaded.filter((file) => isBypassed(file, condition)).map((file) => relative(".", file));
    if (builds.length === 0) return [];
    return (
      `"customConditions" in tsconfig.json has no effect here, so this read ${builds.join(", ")} instead of the source. ` +
      `Build first, or install tsx and set NODE_OPTIONS="--import tsx --conditions=${condition}"`
    );
  });
}

function isBypassed(file: string, condition: string): boolean {
  const found = packageOf(file);
  if (found === undefined) return false;
  const path = `./${relative(found.folder, file).replaceAll("\\", "/")}`;
  const search = (map: unknown): boolean =>
    typeof map === "object" &&
    map !== null &&
    (condition in map
      ? leadsTo(map, path) && !leadsTo(Reflect.get(map, condition), path)
      : Object.values(map).some(search));
  return search([found.manifest["exports"], found.manifest["imports"]]);
}

/** Returns whether any target in a part of `exports` or `imports` matches the path. */
function leadsTo(target: unknown, path: string): boolean {
  if (typeof target !== "string") return Object.values(target ?? {}).some((each) => leadsTo(each, path));
  const [start = "", end] = target.split("*");
  return end === undefined ? path === start : path.startsWith(start) && path.endsWith(end);
}
