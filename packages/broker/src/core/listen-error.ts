import { BrokerError } from "../errors.ts";

/** Converts a listen failure to an actionable error. */
export function listenError(cause: unknown, what: string, host: string, port: number): BrokerError {
  const code = typeof cause === "object" && cause !== null && "code" in cause ? String(cause.code) : "";
  const address = `${host}:${port}`;
  switch (code) {
    case "EADDRINUSE":
      return new BrokerError(
        "ADDRESS_IN_USE",
        `${what} ${port} on ${host} is in use: stop the process that is using it (possibly another Pulsar broker) or choose another port (0 picks a free one)`,
        { cause },
      );
    case "EACCES":
      return new BrokerError(
        "LISTEN_FAILED",
        `permission denied for ${what} ${address}: choose a port above 1023 (0 picks a free one)`,
        { cause },
      );
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return new BrokerError("LISTEN_FAILED", `${host} is not a local address: choose another host`, { cause });
    default:
      return new BrokerError(
        "LISTEN_FAILED",
        `cannot listen on ${what} ${address}: ${cause instanceof Error ? cause.message : String(cause)}`,
        { cause },
      );
  }
}
