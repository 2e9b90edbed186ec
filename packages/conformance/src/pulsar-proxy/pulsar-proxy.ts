/** The interface that tests use for both the real and the simulated Pulsar proxy. */
export interface PulsarProxy {
  readonly serviceUrl: string;
  /** Number of client connections accepted so far, including closed ones. */
  readonly acceptedConnections: number;
  close(): Promise<void>;
}

export interface PulsarProxyOptions {
  /** The URL of a fault proxy that all broker connections go through. */
  readonly via?: string | undefined;
  /** Rejects lookups, as when `maxConcurrentLookupRequests` is reached. */
  readonly isThrottling?: boolean | undefined;
  /** Refuses to connect clients to a broker, because `brokerProxyAllowedTargetPorts` lacks its port. */
  readonly deniesTargets?: boolean | undefined;
}
