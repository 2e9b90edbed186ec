// Reads the manual's index, and every file and folder that its links lead to. Paths start at the repository's root.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { posix } from "node:path";

/** @typedef {{ path: string, url: string, title: string, markdown: string }} Page */

export const INDEX = "docs/README.md";
export const API_URL = "modules.html";

/** Also matches code, so that a link inside code is skipped. */
const CODE_OR_LINK = /(`+)[\s\S]*?\1|\]\((?![a-z]+:)([^()\s]+)\)/gu;
const IMAGE = /\.(png|svg)$/u;

/** @param {string} path */
export const fileAt = (path) => new URL(`../../../${path}`, import.meta.url);

/** @param {string} path */
function urlOf(path) {
  if (path === INDEX) return "index.html";
  if (path === "tools/reference/README.md") return API_URL;
  return IMAGE.test(path) ? path : `${path.replace(/\.md$/u, "")}.html`;
}

/** Follows a link to a folder to its README, as GitHub does. @param {string} from @param {string} link */
function resolve(from, link) {
  const path = link === "" ? from : posix.join(posix.dirname(from), link, ".");
  if (!existsSync(fileAt(path))) throw new Error(`${from} links to ${link}, which does not exist`);
  const readme = posix.join(path, "README.md");
  return existsSync(fileAt(readme)) ? readme : path;
}

/** @param {string} path */
function readAsMarkdown(path) {
  if (statSync(fileAt(path)).isDirectory()) {
    const names = readdirSync(fileAt(path)).filter((name) => !/^(\.|node_modules$|dist$)/u.test(name));
    // Users read the sample apps. Following every folder would copy much of the repository.
    const isSample = path.startsWith("apps/");
    const items = names.map((name) => (isSample ? `- [${name}](${posix.basename(path)}/${name})` : `- \`${name}\``));
    return `# ${path}\n\nThis folder of the repository contains:\n\n${items.join("\n")}`;
  }
  const text = readFileSync(fileAt(path), "utf8");
  if (path.endsWith(".md")) return text;
  const language = /\.m?(ts|js|json|html|yml)$/u.exec(path)?.[1] ?? "text";
  const fence = "`".repeat(5);
  return `# ${path}\n\n${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

/** Returns the pages, with their links rewritten for the site, and the paths of their images. */
export function readPages() {
  /** @type {Page[]} */
  const pages = [];
  const paths = new Set([INDEX]);
  for (const path of paths) {
    const url = urlOf(path);
    if (url === API_URL || IMAGE.test(path)) continue;
    const markdown = readAsMarkdown(path).replaceAll(CODE_OR_LINK, (match, _ticks, link) => {
      if (link === undefined) return match;
      const [file, anchor] = link.split("#");
      const target = resolve(path, file);
      paths.add(target);
      // Unlike GitHub, TypeDoc shortens the first run of hyphens in an anchor.
      const hash = anchor === undefined ? "" : `#${anchor.replace(/--+/u, "-")}`;
      return `](${posix.relative(posix.dirname(`/${url}`), `/${urlOf(target)}`)}${hash})`;
    });
    pages.push({ path, url, markdown, title: /^# (.*)/mu.exec(markdown)?.[1]?.replaceAll("`", "") ?? path });
  }
  return { pages, images: [...paths].filter((path) => IMAGE.test(path)) };
}

/** Returns the links in a part of the index, each with the description after its colon. @param {string} markdown */
export function linksIn(markdown) {
  const links = markdown.replaceAll("`", "").matchAll(/\[(.+?)\]\((.+?)\)(?:: (.*))?/gu);
  return [...links].map(([, text = "", url = "", description = ""]) => ({ text, url, description }));
}
