import type { EmbeddedBroker } from "../embedded-broker.ts";

/** Returns the text that the CLI prints once the broker is listening. */
export function banner(
  { serviceUrl, serviceUrlTls, webServiceUrl, webServiceUrlTls }: EmbeddedBroker,
  { version, dataDir, startedInMs }: { version: string; dataDir: string | undefined; startedInMs: number },
): string {
  const rows: readonly (readonly [string, string | undefined])[] = [
    ["service URL", serviceUrl],
    ["service URL, TLS", serviceUrlTls],
    ["web service URL", webServiceUrl],
    ["web service URL, TLS", webServiceUrlTls],
    ["messages", dataDir === undefined ? "in memory (lost on exit)" : `in ${dataDir}`],
  ];
  const lines = rows.filter(([, value]) => value !== undefined).map(([name, value]) => `  ${name.padEnd(22)}${value}`);
  return [
    `Pulsewire embedded broker ${version}, compatible with Apache Pulsar 4.0, for development and tests`,
    "",
    ...lines,
    "",
    `Ready after ${Math.round(startedInMs)} ms. Press Ctrl-C to stop.`,
    "",
  ].join("\n");
}
