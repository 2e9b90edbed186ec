// Compares what record.cjs has recorded with the functions in the source.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * @typedef {object} SourceFunction
 * @property {string} file
 * @property {string} name
 * @property {number} line
 * @property {number} lines its length
 * @property {boolean} hasRun
 * @property {boolean} isInUnrun whether it is inside a function that has not run
 */

const FUNCTIONS = ["FunctionDeclaration", "FunctionExpression", "ArrowFunctionExpression"];
const METHOD_KINDS = ["constructor", "method", "get", "set"];

/** Returns the environment in which Node records into the folder. @type {(folder: string) => Record<string, string>} */
export function recordingEnv(folder) {
  const preload = `--require ${JSON.stringify(fileURLToPath(new URL("record.cjs", import.meta.url)))}`;
  const { NODE_OPTIONS = "" } = process.env;
  return { PULSEWIRE_COVERAGE: folder, NODE_OPTIONS: `${NODE_OPTIONS} ${preload}`.trim() };
}

/**
 * @param {string} folder has the recordings
 * @param {readonly string[]} sources TypeScript files
 * @returns {Promise<SourceFunction[]>}
 */
export async function measure(folder, sources) {
  const { parseAst } = await import("rolldown/parseAst");
  const positions = readPositions(folder);
  return sources.flatMap((file) => {
    const text = readFileSync(file, "utf8");
    const starts = lineStartsOf(text);
    const lineOf = (offset) => starts.findLastIndex((start) => start <= offset) + 1;
    const spans = [...spansOf(parseAst(text, { lang: "ts" }))];
    const contains = ({ start, end }, offset) => start <= offset && offset < end;
    // Outer functions come first, so the last match is the innermost.
    const run = new Set(
      (positions.get(file) ?? []).map(({ line, column }) =>
        spans.findLast((span) => contains(span, starts[line] + column)),
      ),
    );
    return spans.map((span) => ({
      file,
      name: span.name,
      line: lineOf(span.start),
      lines: lineOf(span.end) - lineOf(span.start) + 1,
      hasRun: run.has(span),
      isInUnrun: spans.some((outer) => outer !== span && contains(outer, span.start) && !run.has(outer)),
    }));
  });
}

/** @returns {Generator<{ name: string, start: number, end: number }>} */
function* spansOf(node, parent) {
  if (FUNCTIONS.includes(node.type)) {
    // A method starts at its name, and an exported function at `export`.
    const startsAtParent = parent.method || parent.declaration === node || METHOD_KINDS.includes(parent.kind);
    const name = (node.id ?? parent.key ?? parent.id)?.name ?? "(anonymous)";
    yield { name, start: startsAtParent ? parent.start : node.start, end: node.end };
  }
  for (const child of Object.values(node).flat()) if (child?.type !== undefined) yield* spansOf(child, node);
}

/** Returns where the functions that ran start, by source file. */
function readPositions(folder) {
  const scripts = new Map();
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".jsonl"))) {
    // The last line is empty, or was cut short when its process was killed.
    for (const line of readFileSync(join(folder, name), "utf8").split("\n").slice(0, -1)) {
      const { path, code, offsets } = JSON.parse(line);
      if (!scripts.has(code)) scripts.set(code, { path, offsets: new Set() });
      for (const offset of offsets) scripts.get(code).offsets.add(offset);
    }
  }
  /** @type {Map<string, { line: number, column: number }[]>} */
  const positions = new Map();
  for (const [code, { path, offsets }] of scripts) {
    for (const { file, ...position } of existsSync(code) ? toSource(path, readFileSync(code, "utf8"), offsets) : []) {
      if (!positions.has(file)) positions.set(file, []);
      positions.get(file).push(position);
    }
  }
  return positions;
}

/** @type {(path: string, code: string, offsets: Set<number>) => Generator<{ file: string, line: number, column: number }>} */
function* toSource(path, code, offsets) {
  const map = sourceMapOf(path, code);
  const starts = lineStartsOf(code);
  for (const offset of offsets) {
    const line = starts.findLastIndex((start) => start <= offset);
    const column = offset - starts[line];
    // The first line has the module itself, and Vitest's wrapper.
    if (offset === 0 || (line === 0 && map !== undefined)) continue;
    if (map === undefined) {
      yield { file: path, line, column };
      continue;
    }
    // An entry before the function would name the code around it.
    for (let next = offset; next < (starts[line + 1] ?? code.length); next++) {
      const entry = map.findEntry(line, next - starts[line]);
      if (entry.generatedLine !== line || entry.generatedColumn < column || !entry.originalSource) continue;
      const file = resolve(dirname(path), entry.originalSource);
      yield { file, line: entry.originalLine, column: entry.originalColumn };
      break;
    }
  }
}

/** @type {(path: string, code: string) => SourceMap | undefined} */
function sourceMapOf(path, code) {
  const [, url] = [...code.matchAll(/^\/\/# sourceMappingURL=(\S+)/gm)].at(-1) ?? [];
  if (url === undefined) return undefined;
  const [, inline] = url.split(";base64,");
  const json = inline === undefined ? readFileSync(join(dirname(path), url)) : Buffer.from(inline, "base64");
  return new SourceMap(JSON.parse(json.toString()));
}

/** @type {(text: string) => number[]} */
function lineStartsOf(text) {
  return [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
}
