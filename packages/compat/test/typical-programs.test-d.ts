import Pulsar, * as Everything from "../src/index.ts";
import { Client, type Consumer, type Message, MessageId, type Producer } from "../src/index.ts";

// Default and namespace imports both work for values and types.
export const client: Everything.Client = new Pulsar.Client({ serviceUrl: "pulsar://localhost:6650" });
export const id: Pulsar.MessageId = Everything.MessageId.earliest();
export const level: Pulsar.LogLevel = Pulsar.LogLevel.WARN;

export const clients: readonly Client[] = [
  new Client({
    serviceUrl: "pulsar+ssl://localhost:6651",
    authentication: new Pulsar.AuthenticationTls({ certificatePath: "cert.pem", privateKeyPath: "key.pem" }),
    tlsTrustCertsFilePath: "ca.pem",
    tlsAllowInsecureConnection: false,
    operationTimeoutSeconds: 30,
    ioThreads: 1,
    messageListenerThreads: 4,
    log: (lineLevel: Pulsar.LogLevel, file: string, line: number, message: string) => {
      console.log(Pulsar.LogLevel[lineLevel], file, line, message);
    },
  }),
  new Client({
    serviceUrlProvider: { primary: "pulsar://a", secondary: ["pulsar://b", { serviceUrl: "pulsar://c" }] },
  }),
  // @ts-expect-error serviceUrl or serviceUrlProvider is required
  new Client({ operationTimeoutSeconds: 30 }),
  // @ts-expect-error serviceUrl and serviceUrlProvider are mutually exclusive
  new Client({ serviceUrl: "pulsar://a", serviceUrlProvider: { primary: "pulsar://a", secondary: ["pulsar://b"] } }),
];

export async function produce(): Promise<Pulsar.MessageId[]> {
  const config: Pulsar.ProducerConfig = {
    topic: "persistent://public/default/my-topic",
    messageRoutingMode: "CustomPartition",
    messageRouter: (message, { numPartitions }) => message.getPartitionKey().length % numPartitions,
    // @ts-expect-error unknown hashing scheme
    hashingScheme: "murmur",
  };
  const producer: Producer = await client.createProducer(config);
  const message: Pulsar.ProducerMessage = { data: Buffer.from("my-message"), properties: { key: "value" } };
  const sent = await Promise.all([producer.send(message), producer.send({ data: Buffer.alloc(0), deliverAfter: 1 })]);
  const done: null = await producer.flush();
  return done ?? sent;
}

export async function consume(): Promise<string> {
  const config: Pulsar.ConsumerConfig = {
    topics: ["a", "b"],
    subscription: "sub1",
    subscriptionType: "KeyShared",
    keySharedPolicy: { keyShareMode: "Sticky", stickyRanges: [{ start: 0, end: 9 }] },
    deadLetterPolicy: { deadLetterTopic: "dead", maxRedeliverCount: 3 },
    // The official typings declare a number, which is ignored.
    autoAckOldestChunkedMessageOnQueueFull: true,
    listener: async (message: Pulsar.Message, consumer: Pulsar.Consumer) => {
      await consumer.acknowledge(message);
    },
  };
  const consumer = await client.subscribe(config);
  const message = await consumer.receive(1000);
  const context: Pulsar.EncryptionContext | null = message.getEncryptionContext();
  consumer.negativeAcknowledge(message);
  const properties: { [key: string]: string } = message.getProperties();
  return `${context?.keys[0]?.key} ${properties["key"]} ${message.getData().toString("utf8")}`;
}

export async function read(): Promise<void> {
  const reader = await client.createReader({ topic: "t", startMessageId: MessageId.deserialize(Buffer.alloc(4)) });
  while (reader.hasNext()) await reader.readNext();
  // @ts-expect-error the timestamp must be a number
  await reader.seekTimestamp(new Date());
}

// Mocks need only the members of the official classes.
export const fakes: { readonly message: Message; readonly producer: Producer } = {
  producer: {
    send: () => Promise.resolve(MessageId.latest()),
    flush: () => Promise.resolve(null),
    close: () => Promise.resolve(null),
    getProducerName: () => "fake",
    getTopic: () => "t",
    isConnected: () => true,
  },
  message: {
    getTopicName: () => "t",
    getProperties: () => ({}),
    getData: () => Buffer.from("x"),
    getMessageId: () => ({ serialize: () => Buffer.alloc(0), toString: () => "" }),
    getPublishTimestamp: () => 0,
    getEventTimestamp: () => 0,
    getRedeliveryCount: () => 0,
    getPartitionKey: () => "",
    getOrderingKey: () => "",
    getProducerName: () => "",
    isReplicated: () => false,
    getReplicatedFrom: () => "",
    getEncryptionContext: () => null,
  },
};

export class Vault extends Pulsar.CryptoKeyReader {
  override getPublicKey(keyName: string, metadata: { [key: string]: string }): Pulsar.EncryptionKeyInfo {
    return { key: Buffer.from(keyName), metadata };
  }
}

export const schema: Pulsar.SchemaInfo = { schemaType: "Json", name: "n", schema: "{}", properties: {} };
export const options: Pulsar.ProtobufNativeSchema.CreateSchemaInfoFromRootOptions = {
  root: Pulsar.ProtobufNativeSchema.createRootFromJson({}),
  rootMessageTypeName: "a.B",
  rootFileDescriptorName: "a.proto",
};

export const isOurs = (consumer: unknown): consumer is Consumer => consumer instanceof Pulsar.Consumer;
