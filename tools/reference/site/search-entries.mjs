// Collects the text that search-box.js searches: an entry for each section of a page, and for each API name.
import { Comment, DeclarationReflection, ReflectionKind } from "typedoc";

/**
 * @typedef {object} Entry
 * @property {string} url
 * @property {string} title the heading or API name
 * @property {string} parent the title of the page, or the name of the module or type
 * @property {string} text HTML without tags, with a line for each paragraph or table row
 * @property {number} weight multiplies the score
 * @property {string} [keywords] the index's words for the page
 */

/** @param {string} html */
const withoutTags = (html) =>
  html
    .replaceAll(/<!--.*?-->|<button.*?<\/button>|<br\/>|\n/gsu, " ")
    .replaceAll(/<\/(p|li|tr|pre)>/gu, "\n")
    .replaceAll("</td> <td>", " · ")
    .replaceAll(/<[^>]*>/gu, "")
    .trim();

/**
 * @param {import("./pages.mjs").Page} page
 * @param {string} html the page's rendered Markdown
 * @param {string} keywords the index's words for the page
 * @returns {Entry[]}
 */
export function sectionEntries({ path, url, title }, html, keywords) {
  const isForUsers = path.startsWith("docs/") && !/architecture|worker-engine|upgrading/u.test(path);
  const weight = path.startsWith("docs/reference/") ? 0.9 : 1;
  return [...html.matchAll(/<h(\d) id="(.*?)".*?>(.*?)<\/h\1>(.*?)(?=<h\d |$)/gsu)]
    .filter(([, , anchor]) => anchor !== "next-steps")
    .map(([, level, anchor, heading = "", body = ""]) => ({
      ...(level === "1" ? { url, parent: "", keywords } : { url: `${url}#${anchor}`, parent: title }),
      title: withoutTags(heading),
      text: withoutTags(body),
      weight: isForUsers ? weight : 0.6,
    }));
}

/** @param {import("typedoc").Router} router @returns {Entry[]} */
export function apiEntries(router) {
  return router.getLinkTargets().flatMap((target) => {
    if (!(target instanceof DeclarationReflection) || target.isReference() || target.flags.isExternal) return [];
    if (target.inheritedFrom?.reflection) return [];
    const parts = [target, ...target.getAllSignatures()].flatMap(({ comment }) =>
      comment ? [comment.summary, ...comment.blockTags.map(({ content }) => content)] : [],
    );
    const text = parts.map((part) => Comment.combineDisplayParts(part)).join(" ");
    return {
      url: router.getFullUrl(target),
      title: target.name,
      parent: target.parent?.getFriendlyFullName() ?? "",
      text: text
        .replaceAll(/```.*?```/gsu, "")
        .replaceAll(/\{@link (.*?)\}|`/gu, "$1")
        .replaceAll("\n", " ")
        .replaceAll("<", "&lt;"),
      weight: target.kindOf(ReflectionKind.SomeExport) ? 0.7 : 0.6,
    };
  });
}
