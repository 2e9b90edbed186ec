import { InvalidConfigurationError, type OptionProblem } from "@pulsewire/client";
import type { PulsarConnection } from "../connection.ts";
import { checkInto, checkTopLevelNames, type OptionNames } from "../option-checks.ts";
import { CONSUMER_OPTIONS, type PulsarConsumerOptions } from "./handler-options.ts";

/** Options for {@link PulsarServer}. The consumer options act as defaults for all handlers. */
export interface PulsarServerOptions extends PulsarConsumerOptions {
  /** Client options (at least `serviceUrl`), or an existing client that you are responsible for closing. */
  readonly client: PulsarConnection;
  /** Subscription name, usually the service's name. Messages are split among the instances that share it. */
  readonly subscription: string;
  /** The `tenant/namespace` for short topic names, including dead letter topics. Default `public/default`. */
  readonly namespace?: string | undefined;
  /** Milliseconds to wait for running handlers on shutdown. Default 10 000, minimum 0. */
  readonly drainTimeoutMs?: number | undefined;
  /** Whether `listen()` fails or keeps retrying when the broker is unreachable. Default `fail`. */
  readonly startup?: "fail" | "retry" | undefined;
  /** Maximum replies per request awaiting a receipt. A stream that exceeds it fails. Default 10 000, minimum 1. */
  readonly maxPendingReplies?: number | undefined;
  /** Default {@link PULSAR_TRANSPORT}. Use a different id for each server in an application. */
  readonly transportId?: symbol | undefined;
}

const NAMES: OptionNames<PulsarServerOptions> = {
  ...CONSUMER_OPTIONS,
  client: true,
  namespace: true,
  drainTimeoutMs: true,
  startup: true,
  maxPendingReplies: true,
  transportId: true,
};

/** Checks the server's own options. @throws InvalidConfigurationError */
export function checkServerOptions(options: PulsarServerOptions): void {
  const { client, namespace, drainTimeoutMs, maxPendingReplies, startup, transportId } = options;
  const problems: OptionProblem[] = [];
  const check = checkInto(problems);
  checkTopLevelNames(check, options, NAMES);
  check(typeof client === "object" && client !== null, "client", client, "client options or a PulsarClient");
  check(namespace === undefined || /^[^/]+\/[^/]+$/u.test(namespace), "namespace", namespace, "tenant/namespace");
  const isTime = drainTimeoutMs === undefined || (Number.isInteger(drainTimeoutMs) && drainTimeoutMs >= 0);
  check(isTime, "drainTimeoutMs", drainTimeoutMs, "an integer of at least 0");
  const isCount = maxPendingReplies === undefined || (Number.isInteger(maxPendingReplies) && maxPendingReplies >= 1);
  check(isCount, "maxPendingReplies", maxPendingReplies, "an integer of at least 1");
  check([undefined, "fail", "retry"].includes(startup), "startup", startup, "one of fail, retry");
  check(transportId === undefined || typeof transportId === "symbol", "transportId", transportId, "a symbol");
  if (problems.length > 0) throw new InvalidConfigurationError("PulsarServer options", problems);
}
