import { expect, it } from "vitest";
import { KEY_GROUPS_REPLY, probeContextOf } from "../../src/websocket/definition-probe.ts";

it("keeps the texts that pages and gateways of other releases use", () => {
  expect(probeContextOf(8, undefined)).toBe("pulsewire-key-groups");
  expect(probeContextOf(8, "BoostHash")).toBe("pulsewire-key-groups-BoostHash");
  expect(probeContextOf(undefined, "BoostHash")).toBe("pulsewire-BoostHash");
  expect(KEY_GROUPS_REPLY).toBe('{"keyGroups":true}');
});
