/** Start position of a WebSocket reader. */
export interface ReaderStart {
  /** Fully qualified topic or partition name. */
  readonly topic: string;
  /** The reader starts after this message. */
  readonly startMessageId: string;
}
