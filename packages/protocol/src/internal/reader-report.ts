// The gateway's additions to the WebSocket API for readers with the query parameter `reportGaps`.

/** A frame from the gateway, in order with the messages. It starts with `{"report"`. */
export interface ReaderReportJson {
  readonly report: ReaderReport;
}

export interface ReaderReport {
  /** The position in every partition, as a base64 id to resume after. Replaces all earlier positions. */
  readonly start?: readonly string[];
  /** New positions in some partitions. */
  readonly moved?: readonly string[];
  readonly gap?: "EXPIRED" | "UNKNOWN_POSITION" | "UNREADABLE" | "FELL_BEHIND" | "INVALID_VALUE";
  /** Comes with `start`. The client may confirm several messages at once, with `{"type":"confirm","count":N}`. */
  readonly countsConfirms?: true;
  /** Answers `morePositions=true`. Delivery waits until the client sends all its ids as `{"startAfter":"ID,ID"}`. */
  readonly needsPositions?: true;
}
