/**
 * A worker's options, or those that a NestJS handler sets itself. The NestJS server's defaults are left out, because
 * they may be meant for other handlers.
 */
interface GivenOptions {
  readonly ordering?: string | undefined;
  readonly ackMode?: string | undefined;
  readonly consumer?: { readonly ackTimeoutMs?: number | undefined } | undefined;
  readonly retry?: { readonly onExhausted?: string | undefined } | undefined;
  readonly deadLetter?: unknown;
}

/**
 * Returns a warning for each option that another option makes useless. Each continues a sentence that starts with the
 * handler's name.
 */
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
