/** Prints a status line outside the test reporter. */
export function report(line: string): void {
  process.stderr.write(`conformance: ${line}\n`);
}

/** Which other vendors' clients the run includes. */
export function chosenPeers(env: NodeJS.ProcessEnv = process.env): "java" | "all" | undefined {
  const value = env["PULSEWIRE_PEERS"] || undefined;
  if (value === undefined || value === "java" || value === "all") return value;
  throw new Error(`PULSEWIRE_PEERS must be java or all, got "${value}"`);
}

/** Whether clients reach the brokers through Apache Pulsar's proxy. */
export function usesProxy(env: NodeJS.ProcessEnv = process.env): boolean {
  return env["PULSEWIRE_PROXY"] === "1";
}
