import type { PulsarAdmin } from "@pulsewire/admin";
import type { BrokerHandle, Standalone, StandaloneOptions, StartOptions } from "@pulsewire/apache-pulsar";
import type { Profile } from "../run/profiles.ts";

export type BrokerName = "apache-pulsar" | "embedded";

/** A requirement of a test that the shared broker cannot meet. */
export type Capability = "own-instance" | "cluster";

export interface BrokerUnderTest {
  readonly name: BrokerName;
  /** The Pulsar version, such as `5.0.1`. The embedded broker reports the version that it follows. */
  readonly version: string;
  /** `pulsar://host:port`. */
  readonly serviceUrl: string;
  /** The broker's own URL, if `serviceUrl` is a proxy's. */
  readonly directUrl?: string | undefined;
  /** `http://host:port` of the admin REST API. */
  readonly adminUrl: string;
  readonly admin: PulsarAdmin;
  readonly logFile?: string | undefined;
}

export type OwnBrokerOptions = StartOptions & Pick<StandaloneOptions, "advertisedListeners">;

/** Lifecycle of a broker process. Data and ports survive a restart. */
export type Restartable = Pick<Standalone, "start" | "stop" | "kill" | "restart">;

/** A broker with custom settings, TLS or tokens. It keeps its data when it is stopped, restarted or killed. */
export type OwnBroker = Restartable &
  Partial<Pick<Standalone, "dir">> &
  Pick<
    Standalone,
    | "serviceUrl"
    | "serviceUrlTls"
    | "adminUrl"
    | "adminUrlTls"
    | "webSocketUrlTls"
    | "admin"
    | "tls"
    | "token"
    | "tokenSecret"
    | "close"
  >;

export type ClusterBroker = Pick<
  BrokerHandle,
  "serviceUrl" | "adminUrl" | "admin" | "state" | "start" | "stop" | "kill"
>;

/** Two or more brokers that serve the same topics. */
export interface OwnCluster {
  readonly brokers: readonly ClusterBroker[];
  /** A `pulsar://` URL that lists every broker. */
  readonly serviceUrl: string;
  close(): Promise<void>;
}

/** Locates and starts one kind of broker. */
export interface BrokerAdapter {
  readonly name: BrokerName;
  /** The instance that all test files share. */
  readonly shared: BrokerUnderTest;
  /** Returns why a capability is unavailable in this run, or undefined if it is available. */
  missing(capability: Capability): string | undefined;
  /** Provides a broker with a profile's settings, until it is closed. */
  borrow(profile: Profile): Promise<OwnBroker>;
  /** Starts a dedicated broker. */
  startOwn(options?: OwnBrokerOptions): Promise<OwnBroker>;
  /** Starts a dedicated cluster. */
  startCluster(options?: StartOptions & { readonly brokers?: number }): Promise<OwnCluster>;
}
