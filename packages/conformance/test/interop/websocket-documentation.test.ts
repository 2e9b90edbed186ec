// @module-tag long
import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, inject } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { type DocumentationProgram, documentationPrograms } from "../../src/websocket/documentation-programs.ts";

/** The programs resolve `ws` from this folder. */
const cwd = fileURLToPath(new URL("../../", import.meta.url));

interface Running {
  /** Resolves once the output contains `text`. */
  readonly printed: (text: string) => Promise<void>;
  readonly end: () => Promise<void>;
}

function run({ language, source }: DocumentationProgram, python: string): Running {
  const [command, args] = language === "python" ? [python, ["-u", "-c", source]] : [process.execPath, ["-e", source]];
  const child = spawn(command, args, { cwd });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  }
  return {
    printed: (text) => eventually(async () => expect(output).toContain(text), 60_000),
    end: async () => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      child.kill("SIGKILL");
      await once(child, "exit");
    },
  };
}

const peer = inject("peers").find(({ name }) => name === "python");
const python = peer?.kind === "ready" ? peer.program.command : undefined;

onEachBroker("the examples in Pulsar's documentation", (behaviour, { adminUrl }) => {
  for (const language of ["python", "js"] as const) {
    if (language === "python" && python === undefined) continue;
    behaviour(
      `publish, consume and read in ${language}`,
      async (context) => {
        const { admin } = context;
        const topic = context.newTopic("public/default");
        const name = topic.split("/").at(-1) ?? "";
        const own = documentationPrograms(new URL(adminUrl).host, name).filter((each) => each.language === language);
        const start = (kind: DocumentationProgram["kind"]): Running => {
          const program = own.find((each) => each.kind === kind);
          if (program === undefined) throw new Error(`no ${kind} example found for ${language}`);
          const running = run(program, python ?? "");
          context.onEnd(running.end);
          return running;
        };
        const [consumer, reader] = [start("consumer"), start("reader")];
        await eventually(async () => {
          const stats = await admin.topics.getStats(topic);
          expect(Object.keys(stats.subscriptions)).toHaveLength(2);
        }, 60_000);
        await start("producer").printed(language === "python" ? "Message published successfully" : '"result":"ok"');
        await consumer.printed("Hello World");
        await reader.printed("Hello World");
      },
      180_000,
    );
  }
});
