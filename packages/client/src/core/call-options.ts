/** Options for a cancellable call. */
export interface CallOptions {
  /**
   * Aborts the call, which rejects with the signal's reason. Partly created resources are cleaned up, but a request
   * that was already sent, such as a seek, may still take effect.
   */
  readonly signal?: AbortSignal | undefined;
}
