export const MAX_PENDING_SENDS = 1000;

/** A running producer or consumer. */
export interface Work {
  /** Messages published or consumed so far. */
  count: number;
  close(): Promise<void>;
}
