// Names modules by import path: `@pulsewire/client/opentelemetry` instead of `client/src/opentelemetry`.
import { readFileSync } from "node:fs";
import { Converter } from "typedoc";

/** @param {import("typedoc").Application} application */
export function load(application) {
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.children ?? []) {
      const [folder, , ...path] = module.name.replace("protocol/src/definitions", "protocol/src/topics").split("/");
      const manifest = new URL(`../../packages/${folder}/package.json`, import.meta.url);
      module.name = [JSON.parse(readFileSync(manifest, "utf8")).name, ...path].join("/");
    }
  });
}
