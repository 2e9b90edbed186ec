import type { PulsarClient } from "@pulsewire/client";
import type { CliContext } from "../cli/run-cli.ts";
import type { Observations } from "./observations.ts";

/** Decides which checks apply. Only a `durable` part leaves its position to the broker. */
type PartKind = "durable" | "reader" | "table" | "caller" | "page";

export type Properties = Readonly<Record<string, string>>;

export interface PartSetup {
  /** Closes the part's resources. Its `broker.serviceUrl` is the URL that the disruption affects. */
  readonly context: CliContext;
  /** The namespace of `topic`, for any other topics that the part needs. */
  readonly namespace: string;
  readonly topic: string;
  readonly seen: Observations;
  /** The part's own client, which logs to `seen` and follows a new URL. */
  readonly client: PulsarClient;
  /** For a part that cannot use `client`: the credentials, and the URL to fail over to. */
  readonly token: string | undefined;
  readonly secondUrl: string | undefined;
  /** Returns a client of the current cluster that no disruption affects. */
  readonly operator: () => PulsarClient;
  /** Aborts before the part is closed. */
  readonly signal: AbortSignal;
}

/** Lets the runner control the few parts that do more than report to `seen`. */
export interface PartControls {
  /** The topic that the part chose instead of the given one. */
  readonly topic?: string;
  /** Sends a request, and resolves with the properties that make a message its reply. */
  readonly request?: () => Promise<Properties>;
  /** Refreshes a table view, and resolves with its values. */
  readonly refresh?: () => Promise<string[]>;
  /** Resolves with the values of a new table view. */
  readonly loadAgain?: () => Promise<string[]>;
}

/** A row of the table. */
export interface Part {
  readonly name: string;
  readonly kind: PartKind;
  /** Gets no message between its start and the disruption. */
  readonly isIdle?: boolean;
  /** For an idle part: its topic has no older message either. */
  readonly hasEmptyTopic?: boolean;
  /** Has no way to learn a new service URL. */
  readonly hasFixedUrl?: boolean;
  /** Has a reader for each partition, and each of them warns. */
  readonly readsPartitionsApart?: boolean;
  /** Creates its own topic, which has no partitions. */
  readonly hasOwnTopic?: boolean;
  /** Returns the properties that each message needs. */
  readonly properties?: (topic: string) => Properties;
  /** Resolves once the part will receive whatever is published next. */
  readonly open: (setup: PartSetup) => Promise<PartControls> | Promise<void>;
}

/** A page's server opens an empty partition at its start, so its reader has no message id to compare. */
export function waitingForFirstMessage(part: Part): Part {
  return { ...part, name: `${part.name} before the first message`, isIdle: true, hasEmptyTopic: true };
}
