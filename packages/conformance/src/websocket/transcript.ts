/** An HTTP request to the broker, such as an admin REST call, and its expected response. */
export interface HttpStep {
  readonly http: { readonly method: string; readonly path: string; readonly body?: unknown };
  readonly status: number;
  readonly reply?: unknown;
  /** A dotted path into the response. If set, only the properties in `reply` are compared. */
  readonly pick?: string;
  readonly unordered?: boolean;
}

/** One client action or expectation. `on` names the session. Times are in milliseconds. */
export type SessionStep = { readonly on: string } & (
  | {
      readonly connect: string;
      /** The expected HTTP status (101 on success). */
      readonly upgrade?: number;
      readonly headers?: Readonly<Record<string, string>>;
      /** If empty, the client does not offer compression. */
      readonly offer?: string;
      /** The negotiated extensions. */
      readonly extensions?: string;
      readonly subprotocol?: string;
      /** The expected client-side error, used instead of `upgrade`. */
      readonly clientSees?: string;
    }
  | { readonly send: unknown }
  | { readonly sendText: string }
  | { readonly sendBinary: string }
  | { readonly sendFragments: readonly string[] }
  | { readonly recv: unknown; readonly within?: readonly [number, number] }
  | { readonly silent: number }
  | { readonly ping: string; readonly pong: string }
  | {
      readonly close: { readonly by: "client" | "server"; readonly code: number; readonly reason?: string };
      readonly answered?: number;
    }
);

export type Step = SessionStep | HttpStep | { readonly wait: number } | { readonly dropAll: true };

/** WebSocket API sessions recorded against Apache Pulsar. */
export interface Transcript {
  readonly name: string;
  /** Describes the behaviour that the transcript covers. */
  readonly seed: string;
  readonly steps: readonly Step[];
}
