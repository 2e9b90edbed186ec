import { expect, it } from "vitest";
import { resolveClientOptions } from "../../src/connection/client-options.ts";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { OPTION_HINTS } from "../../src/options/option-hints.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { resolveReaderOptions } from "../../src/reader/reader-options.ts";
import { planWorker } from "../../src/worker/worker-options.ts";

const calls = {
  client: resolveClientOptions,
  producer: resolveProducerOptions,
  consumer: (options: never) => resolveConsumerOptions(options, Math.random),
  reader: (options: never) => resolveReaderOptions(options, Math.random),
  worker: planWorker,
};

/** Returns the error message for a call that has only this option, which may be dotted. */
function messageOf(call: (options: never) => unknown, option: string): string {
  try {
    call(option.split(".").reduceRight<unknown>((value, name) => ({ [name]: value }), "secret") as never);
    return "";
  } catch (error) {
    return (error as Error).message;
  }
}

it.each([
  ["consumer", "subscriptionName", 'did you mean "subscription"?'],
  ["worker", "subscriptionName", 'did you mean "subscription"?'],
  ["worker", "groupId", 'did you mean "subscription"?'],
  ["client", "token", 'did you mean "authentication"? For a token, pass new TokenAuthentication(token)'],
  ["client", "operationTimeoutSeconds", 'did you mean "operationTimeoutMs"? It is in milliseconds'],
  ["client", "tls.rejectUnauthorized", 'did you mean "tls.allowInsecureConnection"? It has the opposite meaning'],
  ["client", "ioThreads", "remove it"],
  ["worker", "attempts", 'did you mean "retry.maxAttempts"?'],
  ["worker", "retry.attempts", 'did you mean "retry.maxAttempts"?'],
  ["worker", "retry.retries", 'did you mean "retry.maxAttempts"? It also counts the first attempt'],
  ["consumer", "attempts", 'did you mean "deadLetterPolicy.maxRedeliverCount"?'],
  ["producer", "attempts", 'set retries in the "retry" option of the worker'],
  ["consumer", "retry", "use a worker to retry failed messages"],
  ["worker", "connection", "set serviceUrl on the client"],
  ["worker", "listener", 'did you mean "handler"?'],
  ["consumer", "listener", 'did you mean "messageListener"?'],
  ["reader", "listener", 'did you mean "readerListener"?'],
  ["worker", "receiverQueueSize", 'did you mean "consumer.receiverQueueSize"?'],
  ["worker", "ackTimeoutMillis", 'did you mean "consumer.ackTimeoutMs"?'],
  ["producer", "sendTimeout", 'did you mean "sendTimeoutMs"?'],
] as const)("gives a %s a hint for %s, without the value", (call, option, hint) => {
  const message = messageOf(calls[call], option);
  expect(message).toContain(`unknown option "${option}": ${hint}`);
  expect(message).not.toContain("secret");
});

it.each(["groupId", "token", "constructor"])("does not suggest another call's option for %s", (option) => {
  expect(messageOf(calls.producer, option)).toMatch(new RegExp(`unknown option "${option}"$`));
});

it("uses every hint, and suggests only options that exist", () => {
  // Only NestJS has autoStart.
  const hints = OPTION_HINTS.flatMap((group) => group.hints).filter(([option]) => option !== "autoStart");
  for (const [option, otherNames] of hints) {
    for (const name of otherNames.split(" ")) {
      const hinted = Object.values(calls).filter((call) => messageOf(call, name).includes(`mean "${option}"`));
      expect.soft(hinted, name).not.toEqual([]);
      for (const call of hinted) expect.soft(messageOf(call, option)).not.toContain("unknown option");
    }
  }
});
