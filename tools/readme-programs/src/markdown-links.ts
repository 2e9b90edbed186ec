import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

/** A relative link in a Markdown file. */
export interface MarkdownLink {
  readonly line: number;
  /** A relative path, a `#heading`, or both. */
  readonly target: string;
}

/** Returns the lines with code blocks blanked out, which preserves line numbers. */
function prose(markdown: string): readonly string[] {
  let isInside = false;
  return markdown.split("\n").map((line) => {
    const isFence = line.startsWith("```");
    if (isFence) isInside = !isInside;
    return isFence || isInside ? "" : line;
  });
}

/** Returns all relative links, including images. */
export function findLinks(markdown: string): readonly MarkdownLink[] {
  return prose(markdown).flatMap((text, index) =>
    [...text.replaceAll(/`[^`]*`/gu, "").matchAll(/\]\(([^()\s]+)\)/gu)]
      .map(([, target = ""]) => ({ line: index + 1, target }))
      .filter(({ target }) => !/^[a-z]+:/u.test(target)),
  );
}

/** Returns the anchors that GitHub generates for the headings. */
export function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const text of prose(markdown)) {
    const heading = /^#+ (.*)$/u.exec(text)?.[1];
    if (heading === undefined) continue;
    const words = heading.replaceAll(/\]\([^)]*\)/gu, "").toLowerCase();
    const anchor = words.replaceAll(/[^\p{L}\p{N}\s_-]/gu, "").replaceAll(/\s/gu, "-");
    let name = anchor;
    for (let count = 1; anchors.has(name); count++) name = `${anchor}-${count}`;
    anchors.add(name);
  }
  return anchors;
}

/** Returns why a link in `file` is broken, or undefined if it resolves. */
export function checkLink({ target }: MarkdownLink, file: string): string | undefined {
  const [path = "", anchor] = target.split("#");
  const found = path === "" ? file : join(dirname(file), path);
  if (!existsSync(found)) return `${path} not found`;
  if (anchor === undefined) return undefined;
  const document = statSync(found).isDirectory() ? join(found, "README.md") : found;
  if (!existsSync(document)) return `${path} has no README.md`;
  return anchorsOf(readFileSync(document, "utf8")).has(anchor) ? undefined : `heading #${anchor} not found`;
}
