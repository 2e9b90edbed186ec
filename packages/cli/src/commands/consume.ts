import type { MessageId, PulsarError, SubscriptionInitialPosition, SubscriptionType } from "@pulsewire/client";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { WRITER_CODECS } from "../messages/codec.ts";
import { Printer } from "../messages/printer.ts";
import { receiveGroup } from "../messages/receiving.ts";
import { checkSubscription } from "../subscription-check.ts";

interface Flags {
  readonly subscription: string;
  readonly type?: SubscriptionType;
  readonly from?: SubscriptionInitialPosition;
  readonly count?: number;
  readonly raw?: boolean;
}

export async function consume(context: Context, topic: string, flags: Flags): Promise<void> {
  const { subscription, count = Number.POSITIVE_INFINITY } = flags;
  const { terminal, signal, cluster } = context;
  const { creations } = await checkSubscription(context, topic, subscription, flags.from);
  const consumer = await context.client.subscribe(
    {
      topic,
      subscription,
      subscriptionType: flags.type,
      subscriptionInitialPosition: flags.from ?? "Latest",
      schema: WRITER_CODECS,
      receiverQueueSize: Math.min(count, 1000),
      ackReceiptEnabled: true,
      acknowledgmentGroupTimeMs: 1,
    },
    { signal },
  );
  for (const line of creations) terminal.note(line);
  terminal.hint(`Consuming ${consumer.topic} as "${subscription}" on ${cluster}. Press Ctrl-C to stop.`);
  const printer = new Printer(terminal, flags.raw);
  const lastPrinted = new Map<string, MessageId>();
  await context.untilStopped(async () => {
    while (printer.count < count) {
      const messages = await receiveGroup(consumer, () => consumer.receive({ signal }), count - printer.count);
      await printer.print(messages);
      await consumer.acknowledge(messages).catch((error: unknown) => {
        // A consumer that reconnects to a broker with other data drops its unsent acknowledgements.
        const isDropped = (error as PulsarError).code === "ALREADY_CLOSED" && consumer.state === "reconnecting";
        if (!isDropped) throw error;
      });
      for (const message of messages) lastPrinted.set(message.topic, message.messageId);
    }
  });
  if (!isNonPersistent(topic) && [...lastPrinted.values()].some((id) => id.batchIndex < id.batchSize - 1)) {
    terminal.note(
      "warning: stopped inside a batch, so the broker may redeliver the printed part of it; " +
        "without acknowledgmentAtBatchIndexLevelEnabled, as in Apache Pulsar 4.0, it always does",
    );
  }
}
