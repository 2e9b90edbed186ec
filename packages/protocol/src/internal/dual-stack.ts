/** Node's default of 250 ms is shorter than a handshake with a distant host. */
const ADDRESS_TIMEOUT_MS = 2000;

/**
 * Returns options for every outgoing connection in Node. They set the time that each of a host's addresses gets, except
 * the last. A longer process-wide default wins.
 *
 * @param net `node:net`, which this package must not import
 */
export function dualStackOptions(net: { getDefaultAutoSelectFamilyAttemptTimeout?(): number }): {
  autoSelectFamilyAttemptTimeout: number;
} {
  const defaultMs = net.getDefaultAutoSelectFamilyAttemptTimeout?.() ?? 0;
  return { autoSelectFamilyAttemptTimeout: Math.max(ADDRESS_TIMEOUT_MS, defaultMs) };
}
