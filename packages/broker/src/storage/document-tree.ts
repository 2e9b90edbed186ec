import type { JsonValue } from "./storage.ts";

interface Node {
  readonly children: Map<string, Node>;
  value: JsonValue | undefined;
}

/** Stores documents in a tree so that listing a folder does not scan the whole store. */
export class DocumentTree {
  readonly #root: Node = { children: new Map(), value: undefined };

  get(path: string): JsonValue | undefined {
    return this.#find(path)?.value;
  }

  set(path: string, value: JsonValue): void {
    let node = this.#root;
    for (const segment of segmentsOf(path)) {
      let child = node.children.get(segment);
      if (child === undefined) {
        child = { children: new Map(), value: undefined };
        node.children.set(segment, child);
      }
      node = child;
    }
    node.value = value;
  }

  /** Deletes a document but not its descendants. Returns false if it did not exist. */
  delete(path: string): boolean {
    const trail: [Node, string][] = [];
    let node = this.#root;
    for (const segment of segmentsOf(path)) {
      const child = node.children.get(segment);
      if (child === undefined) return false;
      trail.push([node, segment]);
      node = child;
    }
    if (node.value === undefined) return false;
    node.value = undefined;
    for (let emptied = node, i = trail.length - 1; i >= 0; i--) {
      const step = trail[i];
      if (step === undefined || emptied.children.size > 0 || emptied.value !== undefined) break;
      step[0].children.delete(step[1]);
      emptied = step[0];
    }
    return true;
  }

  /** Paths of all documents below `prefix/`, sorted. */
  list(prefix: string): string[] {
    const base = prefix.replace(/\/+$/, "");
    const start = this.#find(base);
    const paths: string[] = [];
    if (start !== undefined) collect(start, base, paths);
    return paths.sort();
  }

  #find(path: string): Node | undefined {
    let node: Node | undefined = this.#root;
    for (const segment of segmentsOf(path)) {
      node = node.children.get(segment);
      if (node === undefined) return undefined;
    }
    return node;
  }
}

function segmentsOf(path: string): string[] {
  return path.length === 0 ? [] : path.slice(path.startsWith("/") ? 1 : 0).split("/");
}

function collect(node: Node, path: string, into: string[]): void {
  for (const [segment, child] of node.children) {
    const childPath = `${path}/${segment}`;
    if (child.value !== undefined) into.push(childPath);
    collect(child, childPath, into);
  }
}
