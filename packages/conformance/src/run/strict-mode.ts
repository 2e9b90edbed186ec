/**
 * In strict mode, used in CI, a missing prerequisite (Java, Maven, a peer client) fails the run instead of skipping.
 */
export function isStrict(env: NodeJS.ProcessEnv = process.env): boolean {
  const value = env["PULSEWIRE_STRICT"];
  return value !== undefined && value !== "" && value !== "0";
}

/** Prints a status line outside the test reporter. */
export function report(line: string): void {
  process.stderr.write(`conformance: ${line}\n`);
}

/** Whether the run includes other vendors' clients. */
export function hasPeers(env: NodeJS.ProcessEnv = process.env): boolean {
  return env["PULSEWIRE_PEERS"] !== "0";
}
