import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { featureSettings } from "../../src/broker-config/broker-settings.ts";
import { chooseVersion, defaultLine } from "../../src/distribution/versions.ts";
import { packageFolder } from "../../src/package-folder.ts";

it("keeps compose.yaml in sync with the launcher's version, settings and default ports", async () => {
  const compose = await readFile(join(packageFolder(), "compose.yaml"), "utf8");
  const given = Object.fromEntries(
    [...compose.matchAll(/PULSAR_PREFIX_(\w+): "([^"]*)"/gu)].map(([, name, value]) => [name, value]),
  );
  const { bindAddress: _differsInContainer, ...shared } = featureSettings;
  const wanted = Object.fromEntries(Object.entries(shared).map(([name, value]) => [name, String(value)]));
  expect(given).toMatchObject(wanted);
  expect(compose).toContain(`image: apachepulsar/pulsar:\${PULSEWIRE_PULSAR_VERSION:-${chooseVersion(defaultLine)}}\n`);
  expect(compose).toContain('- "6650:6650"\n      - "8080:8080"');
});
