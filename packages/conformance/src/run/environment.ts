/** Prints a status line outside the test reporter. */
export function report(line: string): void {
  process.stderr.write(`conformance: ${line}\n`);
}

/** Whether the run includes other vendors' clients. */
export function hasPeers(env: NodeJS.ProcessEnv = process.env): boolean {
  return env["PULSEWIRE_PEERS"] !== "0";
}

/** Whether clients reach the brokers through the simulated Pulsar proxy. */
export function usesProxy(env: NodeJS.ProcessEnv = process.env): boolean {
  return env["PULSEWIRE_PROXY"] === "1";
}
