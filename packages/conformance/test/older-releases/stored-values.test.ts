// @module-tag long
// Values that the last release's real client has stored, with generated validators.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";
import * as current from "@pulsewire/client";
import { formatJson, parseJson, unlessThrown } from "@pulsewire/protocol/internal";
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
    let retyped = 0;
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
        const [read, expected] = [today.decode(payload), before.decode(payload)];
        // That release gives a plain Valibot union the dates and bigints of branches that the value does not take.
        if (source.includes("v.union(") && !isDeepStrictEqual(read, expected)) {
          retyped++;
          expect(parseJson(formatJson(read)), about).toEqual(parseJson(formatJson(expected)));
          continue;
        }
        expect(read, about).toStrictEqual(expected);
        expect(formatJson(before.decode(today.encode(sent))), about).toBe(formatJson(expected));
      }
    }
    expect(compared).toBeGreaterThan(VALIDATORS);
    expect(retyped).toBeLessThan(compared / 200);
  },
  120_000,
);
