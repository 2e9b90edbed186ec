/** The payload limit when CONNECTED does not specify one: 5 MiB. */
export const DEFAULT_MAX_MESSAGE_SIZE_BYTES = 5_242_880;

/** Allowance for the command and metadata on top of the payload limit. */
export const FRAME_OVERHEAD_BYTES = 10_240;
