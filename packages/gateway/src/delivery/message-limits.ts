/** A message is sent as base64 in one frame, and WebSocket clients commonly drop the connection above 100 MiB. */
export const MAX_DECOMPRESSED_BYTES: number = 64 * 1024 * 1024;
