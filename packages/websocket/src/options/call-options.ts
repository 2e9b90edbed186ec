/** The options that calls take, for `readCallOptions`. */
export const SIGNAL: readonly string[] = ["signal"];
export const WAIT: readonly string[] = ["timeoutMs", "signal"];
export const DRAIN: readonly string[] = ["drain"];
