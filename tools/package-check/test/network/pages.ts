import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { documentedBlock } from "../../src/readme.ts";

export const appFolder: string = fileURLToPath(new URL("app", import.meta.url));

/** Writes `sessions.html`, and `react.html` with the guide's component. */
export async function buildPages(folder: string): Promise<void> {
  const component = documentedBlock("docs/websocket.md", "tsx fragment");
  const programs = {
    sessions: 'import "./sessions-page.js";',
    react: `${component}\nimport { expose } from "./react-page.js";\nexpose(Orders);`,
  };
  for (const [name, contents] of Object.entries(programs)) {
    await build({
      stdin: { contents, loader: "tsx", resolveDir: appFolder },
      outfile: join(folder, `${name}.js`),
      bundle: true,
      logLevel: "error",
      format: "esm",
      jsx: "automatic",
      // StrictMode runs each effect twice only in development.
      define: { "process.env.NODE_ENV": '"development"' },
    });
    const html = `<!doctype html><link rel="icon" href="data:,"><main></main><script type="module" src="${name}.js"></script>`;
    writeFileSync(join(folder, `${name}.html`), html);
  }
}
