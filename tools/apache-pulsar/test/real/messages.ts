/** Reports a hung request as such, rather than as a test timeout. */
const RESPONSE_TIMEOUT_MS = 60_000;

/** Publishes strings to a topic in public/default through the REST producer API. */
export async function publish(adminUrl: string, topic: string, texts: readonly string[]): Promise<void> {
  const response = await fetch(`${adminUrl}/topics/persistent/public/default/${topic}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ producerName: "test", messages: texts.map((payload) => ({ payload })) }),
    signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
  });
  const answer = (await response.json()) as {
    readonly messagePublishResults: readonly { readonly errorCode: number }[];
  };
  if (answer.messagePublishResults.some(({ errorCode }) => errorCode !== 0)) {
    throw new Error(`publishing failed: ${JSON.stringify(answer)}`);
  }
}

/** Returns the payload at a 1-based position in a subscription's backlog. */
export async function peek(adminUrl: string, topic: string, subscription: string, position: number): Promise<string> {
  const path = `/admin/v2/persistent/public/default/${topic}/subscription/${subscription}/position/${position}`;
  const response = await fetch(`${adminUrl}${path}`, { signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) });
  if (!response.ok) throw new Error(`${path} failed with status ${response.status}: ${await response.text()}`);
  return await response.text();
}
