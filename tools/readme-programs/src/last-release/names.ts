// Fragments, tables and commands are not compiled, so their names are looked up in the source.
import { git } from "./release.ts";

const DOCS = ["README.md", "docs", ":(glob)packages/*/README.md", ":(glob)apps/**/README.md"];
const NOT_FOR_USERS = [":!docs/contributing", ":!docs/architecture.md", ":!docs/upgrading*", ":!packages/conformance"];
const SOURCE = ["packages/*/src/*", "scripts/add", ":!packages/conformance", ":!*/gen/*", ":!*/nest-patches/*"];

/** Each kind is checked separately, so that a variable or a hint cannot hide a removed option or flag. */
const KINDS = {
  option: /(?<=readonly )\w+(?=\??:)/gu,
  flag: /(?<![\w-])--[a-z][\w-]+/gu,
  "declared flag": /(?<=(?:[oO]ption\(|= \[)\s*"(?:-\w, )?)--?[\w-]+/gu,
  // The package's own version is no name.
  "code, command or value": /(?<=")(?!\d+\.\d+\.\d+")[\w.-]+(?=")/gu,
  name: /\w+[A-Z_]\w*/gu,
};

/** Fields of the last release's internal types. The docs use these words too, but not for an option. */
const NOT_OPTIONS = new Set(["coerce", "in", "other", "parse", "sequence"]);

/** Lines of source code, each after its file's path and a NUL. */
export type Source = string;

/** Returns the packages' code without comments, at a commit or in the working tree. */
export function readSource(commit?: string): Source {
  const tree = commit ?? "--untracked";
  const lines = git("grep", "-zvE", "-e", "^ *(/?[*]|//)", tree, "--", ...SOURCE).toString();
  return lines.replaceAll(new RegExp(`^${tree}:`, "gmu"), "");
}

export function readUserDocs(commit: string): string {
  return git("grep", "-hI", "", commit, "--", ...DOCS, ...NOT_FOR_USERS).toString();
}

/** Returns the words in the code blocks and code spans of a page. */
function namesShown(markdown: string, words = [/\w+/gu, /[\w-]+/gu, /[\w.-]+/gu]): ReadonlySet<string> {
  const code = markdown.match(/```.*?```|`[^`\n]+`/gsu)?.join(" ") ?? "";
  return new Set(words.flatMap((word) => code.match(word) ?? []));
}

/** Returns the names in the source, by kind. Each public entry point is a kind of its own. */
function namesByKind(source: Source): ReadonlyMap<string, ReadonlySet<string>> {
  const code = source.replaceAll(/^.*\0/gmu, "");
  const names = new Map(Object.entries(KINDS).map(([kind, pattern]) => [kind, new Set(code.match(pattern))]));
  for (const name of NOT_OPTIONS) names.get("option")?.delete(name);
  const entryLines = /^(packages\/\w+\/src\/(?!internal)(?:\w+\/)?(?:index|shared-exports)\.ts)\0(.*)/gmu;
  for (const [, file, line = ""] of source.matchAll(entryLines)) {
    const kind = `export of ${file}`;
    const exported = names.get(kind) ?? new Set();
    for (const name of line.replace(/^export |\btype |\bfrom .*/gu, "").match(/\w+/gu) ?? []) exported.add(name);
    names.set(kind, exported);
  }
  return names;
}

/** Returns the names that the docs show and the source has lost, unless a table in the changelog replaces them. */
export function findLostNames(docs: string, before: Source, now: Source, changelog: string): readonly string[] {
  const [shown, current] = [namesShown(docs), namesByKind(now)];
  // Upgrade steps also mention names that remain, so only a row's first cell counts.
  const announced = namesShown(changelog.match(/^ *\|[^|]*/gmu)?.join() ?? "");
  // A member, as in `MessageId.fromBase64()`, is not the export of that name.
  const shownAlone = namesShown(docs, [/(?<![\w)\]]\.)\b\w+/gu]);
  const isShown = (name: string, kind: string): boolean => (kind in KINDS ? shown : shownAlone).has(name);
  return [...namesByKind(before)].flatMap(([kind, names]) =>
    [...names]
      .filter((name) => isShown(name, kind) && !current.get(kind)?.has(name) && !announced.has(name))
      .map((name) => `${name} (${kind})`),
  );
}
