// @module-tag long
import { Deferred, packKeyValue, silentLogger, unpackKeyValue } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { type Format, readCapture, replayTable } from "../../../src/change-data/captures.ts";
import { generate } from "../../../src/cli/generated-definitions.ts";
import type { CapturedTopic } from "../../../src/interop/captured-topic.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

type Edit = (text: string) => string;

const scale: Edit = (text) =>
  text
    .replace('"scale":"2","connect.decimal.precision":"12"', '"scale":"4","connect.decimal.precision":"12"')
    .replace('"precision":12,"scale":2', '"precision":12,"scale":4');
const unit: Edit = (text) => text.replace("time.MicroTimestamp", "time.Timestamp");
const rename: Edit = (text) => text.replaceAll('"price"', '"total"');

const MIGRATIONS: readonly (readonly [name: string, format: Format, edit: Edit, problem: string])[] = [
  [
    "a new scale",
    "JSON",
    scale,
    'column "price" was written as .+ with scale \\d, but the definition has .+ with scale \\d',
  ],
  ["a renamed column", "JSON", rename, 'column "(price|total)" is missing'],
  ["a new time unit", "AVRO", unit, 'column "stamp" was written as "io.debezium.time.'],
];

/** Returns the version that the connector registers after a migration, with one message. */
function migrated(version: CapturedTopic, edit: Edit): CapturedTopic {
  const { key, value } = unpackKeyValue(Buffer.from(version.schemaData, "latin1"));
  const schemaData = packKeyValue({ key, value: Buffer.from(edit(Buffer.from(value ?? []).toString())) });
  const theirs = version.theirs.map((message) => ({ ...message, data: edit(message.data) }));
  return { ...version, schemaData: Buffer.from(schemaData).toString("latin1"), theirs };
}

onEachBroker("a worker with a definition that was generated for Debezium", (behaviour) => {
  for (const [name, format, edit, problem] of MIGRATIONS) {
    behaviour(`blocks at ${name} in ${format}, and continues with the file for that version`, async (context) => {
      const client = context.connect({ logger: { ...silentLogger } });
      const before = readCapture(format).versions.at(-1) as CapturedTopic;
      await replayTable(client, context.topic, { versions: [before, migrated(before, edit)], rows: [] });
      const files = [await generate(context, [context.topic, "0"]), await generate(context, [context.topic, "1"])];
      const handled: unknown[] = [];
      /** Runs the guide's worker until it fails or handles the last message, and returns the reason of a failure. */
      const run = async (version: number): Promise<string | undefined> => {
        const end = new Deferred<string | undefined>();
        const worker = await client.createWorker({
          topic: files[version]?.definition ?? expect.fail("no file"),
          subscription: "copy",
          ordering: "topic",
          deadLetter: false,
          handler: (_, { message }) => {
            handled.push(message.schemaVersion?.at(-1));
            if (handled.at(-1) === 1) end.resolve(undefined);
          },
        });
        worker.on("failed", ({ reason }) => end.resolve(reason));
        const reason = await end.promise;
        await worker.close();
        return reason;
      };
      const blockedAt = (version: number) => new RegExp(`schema version ${version}.+${problem}.+schemas generate`);

      // A replay with the new file must not misread the old rows either.
      expect(await run(1)).toMatch(blockedAt(0));
      expect(await run(0)).toMatch(blockedAt(1));
      expect(await run(1)).toBeUndefined();
      expect(handled).toEqual([0, 1]);
    });
  }
});
