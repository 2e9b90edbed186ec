// @module-tag long
// Values that the last release's real client has stored, with generated validators.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as current from "@pulsewire/client";
import { formatJson, unlessThrown } from "@pulsewire/protocol/internal";
import { beforeAll, expect, it } from "vitest";
import { seededRandom } from "../../src/fault-proxy/random-faults.ts";
import { buildRelease } from "../../src/run/build-release.ts";
import { LAST_RELEASE } from "../../src/run/last-release.ts";
import { generate } from "../../src/stored-values/generate.ts";
import { LIBRARIES } from "../../src/stored-values/syntax.ts";

const VALIDATORS = 400;
const firstSeed = VALIDATORS * Number(process.env["PULSEWIRE_FUZZ_SEED"] ?? 0);
let older: typeof current;

beforeAll(async () => {
  const root = buildRelease(LAST_RELEASE.commit, ["protocol", "client"]);
  older = await import(pathToFileURL(join(root, "packages/client/dist/esm/index.js")).href);
}, 300_000);

it.each(Object.entries(LIBRARIES))(
  "reads what the last release has stored with %s, and stores what that release reads",
  (_, { syntax, compile }) => {
    let compared = 0;
    for (let seed = firstSeed; seed < firstSeed + VALIDATORS; seed++) {
      const { source, value } = generate(syntax, seededRandom(seed));
      // A library refuses some combinations, and Avro cannot describe others.
      const validator = unlessThrown(() => compile(source));
      const options = { validator, definition: seed % 3 === 0 ? undefined : (false as const) };
      const before = validator && unlessThrown(() => older.Schema.json(options as never));
      if (!before) continue;
      const today = current.Schema.json(options as never);
      for (const sent of [value(), value(), value(), value()]) {
        const payload = unlessThrown(() => before.encode(sent));
        if (!payload) continue;
        compared++;
        const stored = Buffer.from(payload).toString();
        const about = `${source} with ${stored}`;
        expect(today.decode(payload), about).toStrictEqual(before.decode(payload));
        expect(formatJson(before.decode(today.encode(sent))), about).toBe(formatJson(before.decode(payload)));
      }
    }
    expect(compared).toBeGreaterThan(VALIDATORS);
  },
  120_000,
);
