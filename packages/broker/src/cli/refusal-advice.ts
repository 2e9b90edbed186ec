import { escapeControls } from "@pulsewire/protocol/internal";

/**
 * Returns the text that the CLI prints for a refused schema. The command uses curl, which works in any folder and reads
 * no Pulsar settings. It contains no topic name, so it is safe in every shell.
 */
export function refusalAdvice(topic: string, resetUrl: string | undefined): string {
  const name = escapeControls(topic);
  if (resetUrl === undefined) return `\nA running program still has an old schema of ${name}. Restart it.`;
  // In Windows PowerShell, `curl` is another command.
  const curl = process.platform === "win32" ? "curl.exe" : "curl";
  return `
Refused an incompatible schema for ${name}.
To switch to that schema and delete the topic's messages, retries and dead letters, run:
  ${curl} --noproxy "*" -X POST "${resetUrl}"`;
}
