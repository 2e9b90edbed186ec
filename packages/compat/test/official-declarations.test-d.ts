import Pulsar, { type Client, type ConsumerConfig, LogLevel, type Reader, type ReaderConfig } from "../src/index.ts";

// Code that compiles against the official typings but could easily break with near-equivalent ones.

// LogLevel is an enum: it accepts numbers, has a reverse mapping, and each member is a type.
export const fromEnvironment: LogLevel = Number(process.env["PULSAR_LOG_LEVEL"]);
export const fromName = (name: keyof typeof LogLevel): LogLevel => LogLevel[name];
export const nameOf = (level: LogLevel): string => LogLevel[level];
export const isLoud = (level: LogLevel): level is LogLevel.WARN | LogLevel.ERROR => level >= LogLevel.WARN;
export const toSyslog = (level: LogLevel): number => {
  switch (level) {
    case LogLevel.DEBUG:
      return 7;
    case LogLevel.INFO:
      return 6;
    case LogLevel.WARN:
      return 4;
    case LogLevel.ERROR:
      return 3;
  }
};

// Listeners may return anything.
const seen: string[] = [];
const subscription = { topic: "t", subscription: "s" };
export const listening: readonly ConsumerConfig[] = [
  { ...subscription, listener: (message, consumer) => consumer.acknowledge(message) },
  { ...subscription, listener: (message) => seen.push(message.getData().toString()) },
  { ...subscription, listener: () => {} },
];
export const reading: Pick<ReaderConfig, "listener"> = {
  listener: (message: Pulsar.Message) => seen.push(message.getTopicName()),
};
export const listener: ((message: Pulsar.Message, reader: Reader) => void) | undefined = reading.listener;

// Programs also read config fields.
const deadLetterPolicy: Pulsar.DeadLetterPolicy = { deadLetterTopic: "t-dead" };
export const deadLetterTopic: string = deadLetterPolicy.deadLetterTopic.toUpperCase();
export const chunks: Parameters<Client["subscribe"]>[0] = {
  ...subscription,
  autoAckOldestChunkedMessageOnQueueFull: 1,
};

// A key reader is synchronous unless its type argument says otherwise.
export const keyOf = (keys: Pulsar.CryptoKeyReader): Buffer => keys.getPublicKey("mine", {}).key;
export class Vault extends Pulsar.CryptoKeyReader<Promise<Pulsar.EncryptionKeyInfo>> {
  override async getPrivateKey(keyName: string): Promise<Pulsar.EncryptionKeyInfo> {
    return { key: Buffer.from(keyName), metadata: {} };
  }
}
export const consumer: ConsumerConfig = { ...subscription, cryptoKeyReader: new Vault() };
