import type { BrokerPorts } from "../broker-config/broker-settings.ts";
import { LauncherError } from "../errors.ts";
import { choosePorts } from "../process/free-ports.ts";
import type { ClusterOptions } from "./cluster-options.ts";

export interface ClusterPorts {
  readonly zooKeeper: number;
  readonly bookie: number;
  readonly brokers: readonly BrokerPorts[];
  /** All ports in the form saved to `instance.json`. */
  readonly byName: Readonly<Record<string, number>>;
}

/** Validates and returns the number of brokers. */
export function brokerCount(options: ClusterOptions): number {
  const count = options.brokers ?? 2;
  if (!Number.isInteger(count) || count < 1 || count > 8) {
    throw new LauncherError("INVALID_OPTION", `brokers must be an integer from 1 to 8, was ${String(count)}`);
  }
  for (const name of ["ports", "httpPorts"] as const) {
    const given = options[name]?.length ?? count;
    if (given !== count) {
      throw new LauncherError(
        "INVALID_OPTION",
        `${name} must list one port per broker: expected ${count}, got ${given}`,
      );
    }
  }
  return count;
}

/** Prefers ports from the options, then saved ports, then free ones. */
export async function chooseClusterPorts(
  options: ClusterOptions,
  saved: Readonly<Record<string, number>>,
  withTls: boolean,
): Promise<ClusterPorts> {
  const wanted: Record<string, number> = {
    zooKeeper: saved["zooKeeper"] ?? 0,
    bookie: saved["bookie"] ?? 0,
  };
  const indexes = Array.from({ length: brokerCount(options) }, (_, index) => index);
  for (const index of indexes) {
    wanted[`binary${index}`] = options.ports?.[index] ?? saved[`binary${index}`] ?? 0;
    wanted[`http${index}`] = options.httpPorts?.[index] ?? saved[`http${index}`] ?? 0;
    if (!withTls) continue;
    wanted[`binaryTls${index}`] = saved[`binaryTls${index}`] ?? 0;
    wanted[`httpTls${index}`] = saved[`httpTls${index}`] ?? 0;
  }
  const byName: Readonly<Record<string, number>> = await choosePorts(wanted);
  const port = (name: string): number => byName[name] ?? 0;
  return {
    zooKeeper: port("zooKeeper"),
    bookie: port("bookie"),
    brokers: indexes.map((index) => ({
      binary: port(`binary${index}`),
      http: port(`http${index}`),
      binaryTls: byName[`binaryTls${index}`],
      httpTls: byName[`httpTls${index}`],
    })),
    byName,
  };
}
