// The gateway's additions to the WebSocket API that let both sides replace a dead connection. A client opts in with
// `SESSION_PARAMETER`. Apache Pulsar ignores the parameters.

/**
 * A random id that stays the same across reconnects. Keep it secret, because a new connection ends the previous one
 * with that id. It turns on the detection of dead connections. Clients without it may stop reading for minutes, so the
 * gateway pings them only with `pingIntervalMs`.
 */
export const SESSION_PARAMETER = "pulsewireSession";

/** How long the client may take to answer a ping. The gateway allows at least {@link DEFAULT_KEEP_ALIVE_MS}. */
export const KEEP_ALIVE_PARAMETER = "pulsewireKeepAliveMs";

export const DEFAULT_KEEP_ALIVE_MS = 30_000;

/** Each side pings this often within the keep-alive time, so by default it finds a dead peer in 30 to 45 seconds. */
export const PINGS_PER_KEEP_ALIVE = 2;

/**
 * Starts each part of a long message except the last. Browsers hide WebSocket fragments, so a slow download would look
 * like a dead connection. With {@link SESSION_PARAMETER}, a long message therefore arrives as text messages of 64 KiB.
 * The prefix alone is a heartbeat.
 */
export const PART_PREFIX = "+";

/** Starts the last part, whose base64 text could itself begin with {@link PART_PREFIX}. */
export const LAST_PART_PREFIX = "=";

/** Larger `receiverQueueSize` values are clamped to this. */
export const MAX_RECEIVER_QUEUE_SIZE = 1000;
