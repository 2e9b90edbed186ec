import { expect } from "vitest";
import { Program } from "./program.ts";

/**
 * Runs the quickstart producer, consumer and reader, and checks that they see the same messages.
 *
 * @param folder `""` for the binary protocol, `websocket/` for the WebSocket API
 */
export async function runQuickstart(folder: "" | "websocket/", env: NodeJS.ProcessEnv): Promise<void> {
  const start = (name: string): Program => new Program(`quickstart/dist/esm/${folder}${name}.js`, env);
  const consumer = start("consumer");
  await consumer.waitForOutput("waiting for messages");
  const { code, output } = await start("producer").waitForExit();
  expect(code).toBe(0);
  const messageIds = [...output.matchAll(/^published (\S+)$/gmu)].map(([, id = ""]) => id);
  expect(messageIds).toHaveLength(3);

  for (const id of messageIds) await consumer.waitForOutput(`received ${id}: Hello`);
  expect(await consumer.stop()).toMatchObject({ code: 0 });

  const reader = start("reader");
  for (const id of messageIds) await reader.waitForOutput(`${id} at `);
  // The WebSocket reader can't detect the end of the topic.
  expect(await (folder === "" ? reader.waitForExit() : reader.stop())).toMatchObject({ code: 0 });
}
