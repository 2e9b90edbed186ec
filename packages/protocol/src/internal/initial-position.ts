/**
 * Returns where a new subscription starts by default. A durable one must not skip a stored message. A non-durable one is
 * new at each start, so it would replay the topic each time.
 */
export function defaultInitialPosition(mode: "Durable" | "NonDurable"): "Earliest" | "Latest" {
  return mode === "Durable" ? "Earliest" : "Latest";
}
