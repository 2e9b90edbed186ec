/** A worker's options, or those that a NestJS handler sets itself. The server's defaults may be meant for others. */
interface GivenOptions {
  readonly ordering?: string | undefined;
  readonly ackMode?: string | undefined;
  readonly consumer?: { readonly ackTimeoutMs?: number | undefined } | undefined;
  readonly retry?: { readonly onExhausted?: string | undefined } | undefined;
  readonly deadLetter?: unknown;
}

/** Describes the options that others make useless. Each text continues a sentence that starts with the handler's name. */
export function ignoredOptionsOf({ ordering = "none", ackMode, consumer, retry, deadLetter }: GivenOptions): string[] {
  const texts: string[] = [];
  if (consumer?.ackTimeoutMs && ordering !== "none" && ackMode !== "manual") {
    texts.push("ignores consumer.ackTimeoutMs, because a redelivery would break its ordering: use handlerTimeoutMs");
  }
  if (retry?.onExhausted === "ack" && deadLetter !== false) {
    texts.push('ignores retry.onExhausted "ack", because it has a dead letter topic: set deadLetter to false');
  }
  return texts;
}
