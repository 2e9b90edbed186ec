import { describe } from "vitest";
import { runPages } from "../../src/pages/run-pages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const SEEDS_IN_GATE = 3;
const [first = 1, last = first] = (process.env["PULSEWIRE_PAGE_SEEDS"] || "1-30").split("-").map(Number);

onEachBroker("many pages with channels", (behaviour) => {
  // Several runs would saturate one event loop on a busy machine, and every page would then time out as it connects.
  describe("each get all of their own data and no other", { concurrent: false }, () => {
    for (let seed = first; seed <= last; seed++) {
      const tags = seed < first + SEEDS_IN_GATE ? [] : ["long"];
      behaviour(`PULSEWIRE_PAGE_SEEDS=${seed}`, (context) => runPages(context, seed), 240_000, tags);
    }
  });
});
