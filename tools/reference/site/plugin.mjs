// Adds the manual to TypeDoc's site. `projectDocuments` would need front matter for titles and navigation, and cannot
// render a link to a folder or a source file.
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  Comment,
  Converter,
  DefaultTheme,
  DocumentReflection,
  IndexEvent,
  KindRouter,
  MarkdownEvent,
  ReflectionKind,
  RendererEvent,
  SignatureReflection,
} from "typedoc";
import { API_URL, fileAt, INDEX, linksIn, readPages } from "./pages.mjs";
import { apiEntries, sectionEntries } from "./search-entries.mjs";

/** @import { Application, ProjectReflection, Reflection } from "typedoc" */

const { pages, images } = readPages();
const index = pages.find(({ path }) => path === INDEX)?.markdown ?? "";
const otherPages = pages.filter(({ path }) => path !== INDEX);

/** Gives each page the path that it has in the repository. */
class ManualRouter extends KindRouter {
  /** @override @param {ProjectReflection} project */
  buildPages(project) {
    const all = super.buildPages(project);
    for (const { title, markdown, url } of otherPages) {
      this.buildChildPages(new DocumentReflection(title, project, [{ kind: "text", text: markdown }], { url }), all);
    }
    return all;
  }

  /** @override @param {Reflection} reflection */
  getIdealBaseName(reflection) {
    if (!reflection.isDocument()) return super.getIdealBaseName(reflection);
    return String(reflection.frontmatter["url"]).replace(/\.html$/u, "");
  }
}

/** Takes the navigation from the index. */
class ManualTheme extends DefaultTheme {
  /** @override @param {ProjectReflection} project */
  buildNavigation(project) {
    const api = { children: super.buildNavigation(project) };
    const [, ...sections] = index.split(/^## /mu);
    return sections.map((section) => ({
      text: section.slice(0, section.indexOf("\n")),
      children: linksIn(section).map(({ text, url }) => ({ text, path: url, ...(url === API_URL && api) })),
    }));
  }
}

/**
 * Turns inline code in headings into text, because TypeDoc leaves code out of anchors and tables of contents.
 * @param {{ tokens: { type: string, children: { type: string }[] | null }[] }} state
 */
function plainHeadings({ tokens }) {
  const headings = tokens.filter((_, position) => tokens[position - 1]?.type === "heading_open");
  for (const token of headings.flatMap(({ children }) => children ?? [])) {
    if (token.type === "code_inline") token.type = "text";
  }
}

/**
 * Moves a function's examples to the top of its page, and a method's into its description. TypeDoc would show them
 * after the parameters, whose types can fill several screens.
 * @param {ProjectReflection} project
 */
function raiseExamples(project) {
  for (const signature of project.getReflectionsByKind(ReflectionKind.CallSignature)) {
    if (!(signature instanceof SignatureReflection && signature.comment)) continue;
    const { comment, parent } = signature;
    for (const example of comment.getTags("@example")) {
      if (parent.kindOf(ReflectionKind.Function)) {
        parent.comment ??= new Comment();
        parent.comment.blockTags.push(example);
      } else {
        comment.summary.push({ kind: "text", text: "\n\n" }, ...example.content);
      }
    }
    comment.removeTags("@example");
  }
}

/** @param {Application} application */
export function load(application) {
  const { converter, options, renderer } = application;
  renderer.defineRouter("manual", ManualRouter);
  renderer.defineTheme("manual", ManualTheme);
  application.on("bootstrapEnd", () => {
    options.setValue("markdownItLoader", (parser) => parser.core.ruler.push("plain-headings", plainHeadings));
  });
  converter.on(Converter.EVENT_END, ({ project }) => {
    project.readme = [{ kind: "text", text: index }];
    raiseExamples(project);
  });

  /** @type {import("./search-entries.mjs").Entry[]} */
  const sections = [];
  const keywords = new Map(linksIn(index).map(({ url, text, description }) => [url, `${text} ${description}`]));
  /** @param {MarkdownEvent} event */
  const collectSections = ({ page: { url }, parsedText }) => {
    const page = otherPages.find((each) => each.url === url);
    if (page?.path.endsWith(".md")) sections.push(...sectionEntries(page, parsedText, keywords.get(url) ?? ""));
  };
  // The low priority runs this after TypeDoc has rendered the Markdown.
  renderer.on(MarkdownEvent.PARSE, collectSections, -100);
  // Skips the work for TypeDoc's own search index, whose file is overwritten below.
  renderer.on(IndexEvent.PREPARE_INDEX, (event) => {
    event.searchResults = [];
  });
  renderer.on(RendererEvent.END, ({ outputDirectory }) => {
    const entries = [...sections, ...(renderer.router ? apiEntries(renderer.router) : [])];
    writeFileSync(join(outputDirectory, "assets/search.js"), `window.searchEntries = ${JSON.stringify(entries)};`);
    for (const image of images) {
      mkdirSync(join(outputDirectory, dirname(image)), { recursive: true });
      copyFileSync(fileAt(image), join(outputDirectory, image));
    }
  });
}
