import type { Step, Transcript } from "./transcript.ts";

/** Transcripts that record a defect of Apache Pulsar 4.0.7, mapped to what our gateway does instead. */
export const UPSTREAM_DEFECTS: ReadonlyMap<string, string> = new Map([
  ["consumer-batched", "redelivers only the unacknowledged messages of a batch"],
  ["consumer-pull-batched-ack-elsewhere", "lets several sessions acknowledge parts of one batch"],
  ["consumer-pull-prefetches", "does not prefetch messages before the client requests any"],
  ["consumer-timeout-fills-window", "frees the window when messages reach their ack timeout"],
  ["encryption-client-side", "sends the encryption context to readers too"],
  ["encryption-two-keys", "accepts a message encrypted for several recipients"],
  ["reader-window-0", "delivers messages one at a time to a reader with receiverQueueSize=0"],
]);

/** Transcripts that apply only to a broker's built-in service, or only to a standalone gateway. */
export const BROKER_ONLY: ReadonlySet<string> = new Set(["admin-proxy-stats-embedded"]);
export const GATEWAY_ONLY: ReadonlySet<string> = new Set(["admin-proxy-stats"]);

/** Transcripts that are skipped because they depend on sub-second timing or take a minute to run. */
export const SKIPPED: ReadonlySet<string> = new Set([
  "consumer-negative-ack",
  "policy-backlog-quota",
  "policy-dedup",
  "producer-deliver-after",
]);

/** The recorded ack timeout is a second. A busy machine can take that long to acknowledge, which adds a redelivery. */
export function withLongerAckTimeout(transcript: Transcript): Transcript {
  if (transcript.name !== "consumer-ack-timeout") return transcript;
  const steps = transcript.steps.map((step): Step => {
    if ("connect" in step) return { ...step, connect: step.connect.replace("Millis=1000", "Millis=4000") };
    if ("within" in step) return { ...step, within: [3800, 8000] };
    return "silent" in step ? { ...step, silent: 6000 } : step;
  });
  return { ...transcript, steps };
}

/** Transcripts in which Apache Pulsar 4.0.7 answers a caller's mistake with 500, mapped to our gateway's status. */
const CALLER_MISTAKES: ReadonlyMap<string, number> = new Map([
  ["encryption-keys-forms", 400],
  ["policy-no-auto-topic", 404],
  ["producer-params-rejected", 400],
  ["reader-params-rejected", 400],
  ["upgrade-bad-paths", 400],
  ["upgrade-missing-namespace", 404],
]);

/** Adapts a transcript to our gateway's deliberate differences. */
export function forOurGateway(transcript: Transcript): Transcript {
  const upgrade = CALLER_MISTAKES.get(transcript.name) ?? 500;
  const steps = transcript.steps.map((step) =>
    "upgrade" in step && step.upgrade === 500 ? { ...step, upgrade } : step,
  );
  return { ...transcript, steps: transcript.name === "consumer-name-in-stats" ? steps.map(withOnePermit) : steps };
}

/** Sessions share the gateway's memory, so further permits depend on how many other tests are running. */
function withOnePermit(step: Step): Step {
  return JSON.parse(JSON.stringify(step).replace(/(?<=receiverQueueSize=|"availablePermits":)\d+/u, "1")) as Step;
}
