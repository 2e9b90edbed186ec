import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ReadmeProgram } from "./extract-programs.ts";

type Program = ReadmeProgram & { readonly document: string; readonly name: string };

const document = "docs/reference/nestjs.md";

/** Whether this is the program of the guide's section on an HTTP API. */
export function isNestHttpGuide(program: Program): boolean {
  return program.document === "docs/nestjs.md" && program.title === "An HTTP API in NestJS";
}

/** Returns the program of the guide to an HTTP API in NestJS with the fragments of its reference, once for each adapter. */
export function nestHttpVariants(repository: string, programs: readonly Program[]): readonly Program[] {
  const guide = programs.find(isNestHttpGuide);
  const page = readFileSync(join(repository, document), "utf8");
  const section = page.split("\n## NestJS and HTTP\n")[1] ?? "";
  const fragments = [...section.matchAll(/```ts fragment\n(.*?)```/gsu)].map(([, source = ""]) => source);
  const [addedField = "", mounted = "", idempotent = "", callRoute, fastifyMethod] = fragments;
  if (guide === undefined || callRoute === undefined || fastifyMethod === undefined) {
    throw new Error(`${document} lacks a fragment, or its guide has no program`);
  }
  // The guide's program already has these names.
  const renamed = addedField
    .replaceAll("orders", "owned")
    .replace("place(", "placeOwned(")
    .replace("Post()", 'Post("owned")');
  const [definitions, ownedMethod] = renamed.split("\n\n");
  const [createRoute, onceMethod] = idempotent.replace("orders", "owned").split("\n\n");
  const onExpress = guide.source
    .replace("const userOf", `${definitions}\n$&`)
    .replace("  private readonly stream", "  private readonly publish: RequestHandler;\n$&")
    .replace("    this.stream =", `${createRoute}\n$&`)
    .replace('  @Get("live")', `${ownedMethod}\n${onceMethod}\n$&`);
  const onceOnFastify = fastifyMethod
    .replace('Get("live")', 'Post("once")')
    .replace("follow", "placeOnce")
    .replace("stream", "publish");
  const onFastify = onExpress
    .replace(
      /^import .* from "express";\n/mu,
      `import { FastifyAdapter } from "@nestjs/platform-fastify";\n${callRoute}`,
    )
    .replace(/^@Post\("once"\).*?^ {2}\}\n/msu, `${onceOnFastify}${fastifyMethod}`)
    .replace("NestFactory.create(AppModule)", "NestFactory.create(AppModule, new FastifyAdapter())");
  const withMounts = onExpress.replace(
    "const app = await NestFactory.create(AppModule);",
    `const isOperator = () => false;\n${mounted}`,
  );
  const variant = (title: string, source: string): Program => {
    const line = page.slice(0, page.indexOf(`## ${title}`)).split("\n").length;
    return { ...guide, document, name: `docs-reference-nestjs-http-${line}`, title, line, source };
  };
  return [variant("Express routes", withMounts), variant("Fastify", onFastify)];
}
