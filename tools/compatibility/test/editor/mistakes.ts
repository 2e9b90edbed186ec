import type { Flaw, Mistake } from "./judge.ts";

/** Ordinary mistakes in the calls that the README and the guides teach. */
// biome-ignore format: one row on each line
export const mistakes: readonly Mistake[] = [
  // Definitions
  ["a misspelled name option", `defineTopic({ [[topic => name]]: "a", validator: Reading })`, "'topic' does not exist"],
  ["a misspelled option beside a validator", `defineTopic({ name: "a", validator: Reading, [[keyOf => key]]: (reading: Reading) => reading.room })`, "'keyOf'"],
  ["a misspelled option beside a schema", `defineTopic({ name: "a", schema: Schema.string, [[hashing => hashingScheme]]: "BoostHash" })`, "'hashing'"],
  ["a definition without a name", `defineTopic([[{ validator => { name: "a", validator]]: Reading })`, "'name' is missing"],
  ["a validator passed as the schema", `defineTopic({ name: "a", [[schema => validator]]: Reading })`, "pass a validator as"],
  ["a shape passed as the validator", `defineTopic({ name: "a", [[validator: { room: z.string() } => validator: Reading]] })`, "StandardValidator"],
  ["a key from an unknown field", `defineTopic({ name: "a", validator: Reading, key: (reading) => reading.[[floor => room]] })`, "'floor' does not exist"],
  ["a field name as the key", `defineTopic({ name: "a", validator: Reading, [[key: "room" => key: ({ room }) => room]] })`, "'string' is not assignable to type '(value"],
  ["an unknown hashing scheme", `defineTopic({ name: "a", validator: Reading, [[hashingScheme: "Murmur3" => hashingScheme: "Murmur3_32Hash"]] })`, "\"Murmur3\""],
  ["a misspelled reply", `defineRequest({ name: "a", validator: Days, [[response => reply]]: Reading })`, "'response'"],
  // Client and producers
  ["a misspelled service URL", `new PulsarClient({ [[url => serviceUrl]]: serviceUrl })`, "'url'"],
  ["an unknown compression", `client.createProducer({ topic: readings, [[compressionType: "lz4" => compressionType: "LZ4"]] })`, "\"lz4\""],
  ["a producer's timeout without its unit", `client.createProducer({ topic: readings, [[sendTimeout => sendTimeoutMs]]: 1 })`, "'sendTimeout'"],
  ["a producer that is not awaited", `client.createProducer({ topic: readings }).[[send => then]](null)`, "'send' does not exist on type 'Promise"],
  ["a sent field of the wrong type", `producer.send({ value: { room: "hall", [[celsius: "19" => celsius: 19]] } })`, "'string' is not assignable to type 'number'"],
  ["a sent value that lacks a field", `producer.send({ [[value: { => value: { celsius: 19,]] room: "hall" } })`, "'celsius' is missing"],
  ["a misspelled field in a sent value", `producer.send({ value: { room: "hall", [[celcius => celsius]]: 19 } })`, "'celcius'"],
  ["a value without its message", `producer.send([[{ room: "hall", celsius: 19 } => { value: { room: "hall", celsius: 19 } }]])`, "'room' does not exist"],
  ["a misspelled message option", `producer.send({ value: null, [[partitionKey => key]]: "hall" })`, "'partitionKey'"],
  ["a number as a property", `producer.send({ value: null, properties: { [[floor: 2 => floor: "2"]] } })`, "'number' is not assignable to type 'string'"],
  ["an object for a string schema", `textProducer.send({ [[value: { to: "ada" } => value: "ada"]] })`, "is not assignable to type 'string'"],
  ["a string without a schema", `byteProducer.send({ [[value: "tea" => value: Buffer.from("tea")]] })`, "'string' is not assignable to type 'Uint8Array"],
  ["a value that does not fit its own schema", `producer.send({ schema: Schema.string, [[value: 19 => value: "19"]] })`, "'number' is not assignable to type 'string'"],
  ["a wrong field for a topic with defaults", `bookingProducer.send({ value: { [[customer: 7 => customer: "7"]] } })`, "'number' is not assignable to type 'string'"],
  ["a missing field for a topic with defaults", `bookingProducer.send({ [[value: { => value: { customer: "ada",]] guests: 2 } })`, "'customer' is missing"],
  ["a misspelled option beside an omitted default", `bookingProducer.send({ value: { customer: "ada" }, [[partitionKey => key]]: "a" })`, "'partitionKey'"],
  ["a wrong field for an annotated producer", `plainProducer.send({ value: { [[room: 1 => room: "1"]], celsius: 19 } })`, "'number' is not assignable to type 'string'"],
  ["a wrong field in a list", `producer.sendMany([{ value: { room: "hall", [[celsius: "19" => celsius: 19]] } }])`, "'string' is not assignable to type 'number'"],
  ["a wrong field in a list with defaults", `bookingProducer.sendMany([{ value: { [[customer: 7 => customer: "7"]] } }])`, "'number' is not assignable to type 'string'"],
  ["a list of values without their messages", `textProducer.sendMany([ [["welcome" => { value: "welcome" }]] ])`, "'string' is not assignable to type 'ProducerMessage"],
  ["one message in place of a list", `textProducer.sendMany([[{ value: "welcome" } => Array.of({ value: "welcome" })]])`, "'value' does not exist in type 'readonly"],
  // Transactions
  ["a transaction inside the message", `textProducer.send({ value: "a"[[, transaction => }, { transaction]] })`, "'transaction' does not exist"],
  ["a misspelled transaction in a send", `textProducer.send({ value: "a" }, { [[txn => transaction]]: transaction })`, "'txn'"],
  ["a wrong field in a transaction", `producer.send({ value: { [[room: 1 => room: "1"]], celsius: 19 } }, { transaction })`, "'number' is not assignable to type 'string'"],
  ["a misspelled transaction in an acknowledgement", `consumer.acknowledge(message, { [[txn => transaction]]: transaction })`, "'txn'"],
  ["a transaction's timeout without its unit", `client.transaction(() => {}, { [[timeout => timeoutMs]]: 1 })`, "'timeout'"],
  // Consumers
  ["a misspelled subscription", `client.subscribe({ topic: readings, [[subscriptionName => subscription]]: "a" })`, "'subscriptionName'"],
  ["a consumer without a subscription", `client.subscribe([[{ topic => { subscription, topic]]: readings })`, "'subscription' is missing"],
  ["an unknown subscription type", `client.subscribe({ topic: readings, subscription, [[subscriptionType: "KeyShared" => subscriptionType: "Key_Shared"]] })`, "\"KeyShared\""],
  ["a misspelled dead letter option", `client.subscribe({ topic: "a", subscription, deadLetterPolicy: { [[maxRetries => maxRedeliverCount]]: 2 } })`, "'maxRetries'"],
  ["a list as the topic", `client.subscribe({ [[topic => topics]]: ["a", "b"], subscription })`, "'string[]' is not assignable"],
  ["a misspelled option with several topics", `client.subscribe({ topics: [readings], subscription, [[ackTimeout => ackTimeoutMs]]: 1 })`, "'ackTimeout'"],
  ["a validator as a consumer's schema", `client.subscribe({ topic: "a", subscription, [[schema: Reading => schema: Schema.json({ validator: Reading })]] })`, "ZodObject"],
  ["a validator without its options", `Schema.json([[Reading => { validator: Reading }]])`, "'validator' is missing"],
  ["a received value that may be null", `[[message.value => message.value?]].room`, "possibly 'null'"],
  ["an acknowledged value", `consumer.acknowledge([[message.value => message]])`, "is not assignable to parameter of type"],
  ["a delay as a string", `consumer.reconsumeLater(message, [["1m" => 60_000]])`, "'string' is not assignable to parameter of type 'number'"],
  // Workers and batches
  ["a misspelled handler", `client.createWorker({ topic: readings, subscription, [[onMessage => handler]]: () => {} })`, "'onMessage'"],
  ["a worker without a subscription", `client.createWorker([[{ topic => { subscription, topic]]: readings, handler: () => {} })`, "'subscription' is missing"],
  ["a handler that expects a message", `client.createWorker({ topic: readings, subscription, handler: (reading) => reading.[[value => room]] })`, "'value' does not exist"],
  ["an unknown ordering", `client.createWorker({ topic: readings, subscription, [[ordering: true => ordering: "key"]], handler: () => {} })`, "'true' is not assignable"],
  ["a misspelled retry option", `client.createWorker({ topic: readings, subscription, retry: { [[attempts => maxAttempts]]: 3 }, handler: () => {} })`, "'attempts'"],
  ["a misspelled field of the context", `client.createWorker({ topic: readings, subscription, handler: (_, { [[attempts => attempt]] }) => {} })`, "'attempts'"],
  ["a misspelled batch option", `client.createWorker({ topic: readings, subscription, batch: { [[maxSize => maxMessages]]: 9 }, handler: () => {} })`, "'maxSize'"],
  ["a batch read as one value", `client.createWorker({ topic: readings, subscription, batch: { maxMessages: 9 }, handler: (all) => all.[[room => length]] })`, "'room' does not exist"],
  ["an unknown worker event", `worker.on([["error" => "failed"]], () => {})`, "\"error\""],
  ["a retry without its message", `new RetryLaterError([[60_000 => "busy"]], 60_000)`, "'number' is not assignable to parameter of type 'string'"],
  // Readers and table views
  ["a misspelled start", `client.createReader({ topic: readings, [[from => startMessageId]]: "earliest" })`, "'from'"],
  ["a read that is not awaited", `reader.readNext().[[value => then(() => {})]]`, "'value' does not exist on type 'Promise"],
  ["a table view with a subscription", `client.createTableView({ topic: readings, [[subscription => ]] })`, "'subscription' does not exist"],
  ["a table entry that may be missing", `[[table.get("hall") => table.get("hall")?]].celsius`, "possibly 'undefined'"],
  // Callers
  ["a request field of the wrong type", `caller.requestFrom(forecast, { [[days: "3" => days: 3]] })`, "'string' is not assignable to type 'number'"],
  ["a topic in place of a request", `caller.requestFrom([[readings => forecast]], { days: 3 })`, "'TopicDefinition<"],
  ["a misspelled timeout of a stream", `caller.streamFrom(forecast, { days: 3 }, { [[timeout => requestTimeoutMs]]: 1 })`, "'timeout'"],
  ["a caller without its options", `createCaller([[client => { client }]])`, "'client' is missing"],
  // Browsers
  ["a misspelled token", `new PulsarWebSocketClient({ serviceUrl, [[getToken => token]]: () => "a" })`, "'getToken'"],
  ["a wrong field from a page", `browserProducer.send({ value: { [[room: 1 => room: "1"]], celsius: 19 } })`, "'number' is not assignable to type 'string'"],
  ["a missing field from a page", `browserBookings.send({ [[value: { => value: { customer: "ada",]] guests: 2 } })`, "'customer' is missing"],
  ["a misspelled subscription in a page", `browser.subscribe({ topic: readings, [[subscriptionName => subscription]]: "a" })`, "'subscriptionName'"],
  ["a misspelled start in a page", `browser.createReader({ topic: readings, [[from => startMessageId]]: "earliest" })`, "'from'"],
  ["a misspelled option of followEvents()", `followEvents("/a", { topic: readings, [[pauseIfHidden => pauseWhenHidden]]: true, onMessage: () => {} })`, "'pauseIfHidden'"],
  ["followEvents() without a listener", `followEvents("/a", [[{ topic => { onMessage: () => {}, topic]]: readings })`, "'onMessage' is missing"],
  ["an unknown field of an event", `followEvents("/a", { topic: readings, onMessage: ({ value }) => value?.[[floor => room]] })`, "'floor' does not exist"],
  ["a topic's name in followEvents()", `followEvents("/a", { [[topic: "readings" => topic: readings]], onMessage: () => {} })`, "'string' is not assignable to type 'TopicDefinition"],
  // Express
  ["a client option outside clientOptions", `createPulsar({ serviceUrl, [[operationTimeoutMs: 1 => clientOptions: { operationTimeoutMs: 1 }]] })`, "'operationTimeoutMs'"],
  ["an unknown kind of body", `pulsar.publish({ topic: "hooks", [[body: "buffer" => body: "raw"]] })`, "\"buffer\""],
  ["a misspelled idempotency option", `pulsar.publish({ topic: readings, idempotency: { match: "request", [[user => scope]]: () => "a" } })`, "'user'"],
  ["a signature without its secret", `hmac([[{ header => { secret: "a", header]]: "X-Signature" })`, "'secret' is missing"],
  ["an unknown start of a stream", `pulsar.sse({ topic: readings, [[from: "start" => from: "earliest"]] })`, "\"start\""],
  ["an unknown field in a channel", `pulsar.sse.shared({ topic: readings, channels: { of: ({ value }) => value.[[owner => room]], for: () => "a" } })`, "'owner' does not exist"],
  ["a misspelled allow-list", `pulsar.websocket({ [[topics => allowTopics]]: [readings] })`, "'topics'"],
  ["a pull route without a subscription", `pulsar.pull({ allow: [ [[{ topic => { subscription, topic]]: readings }] })`, "'subscription' is missing"],
  ["a wrong field from a route", `request.pulsar.publish(readings, { [[room: 1 => room: "1"]], celsius: 19 })`, "'number' is not assignable to type 'string'"],
  ["a wrong field for a route's producer", `routeProducer.send({ value: { [[room: 1 => room: "1"]], celsius: 19 } })`, "'number' is not assignable to type 'string'"],
  // NestJS
  ["a service URL outside client", `PulsarModule.forRoot({ [[serviceUrl => client: { serviceUrl }]] })`, "'serviceUrl' does not exist"],
  ["a misspelled server option", `PulsarModule.forRoot({ client: { serviceUrl }, server: { [[groupId => subscription]]: "a" } })`, "'groupId'"],
  ["a misspelled handler option", `class C { @PulsarEvent(readings, { [[orderBy => ordering]]: "key" }) on(@Payload() _: Reading) {} }`, "'orderBy'"],
  ["a payload of another type", `class C { [[@PulsarEvent(bookings) => @PulsarEvent(readings)]] on(@Payload() _: Reading) {} }`, "customer"],
  ["a batch handler that takes one value", `class C { [[@PulsarEvent(readings, { batch: { maxMessages: 9 } }) => @PulsarEvent(readings)]] on(@Payload() _: Reading) {} }`, "[]"],
  ["a reply of the wrong type", `class C { [[@PulsarRequest(forecast) on() { return 19; } => @PulsarRequest(forecast) on() { return { room: "a", celsius: 19 }; }]] }`, "number"],
  ["a wrong field in publishTo()", `proxy.publishTo(readings, { [[room: 1 => room: "1"]], celsius: 19 })`, "'number' is not assignable to type 'string'"],
  ["a topic's name in publishTo()", `proxy.publishTo([["readings" => readings]], { room: "a", celsius: 19 })`, "'string' is not assignable to parameter of type 'TopicDefinition"],
  ["a misspelled field in requestFrom()", `proxy.requestFrom(forecast, { [[day => days]]: 3 })`, "'day'"],
  ["a wrong field in emit()", `proxy.emit(readings, { [[room: 1 => room: "1"]], celsius: 19 })`, "'number' is not assignable to type 'string'"],
  ["a misspelled record option", `new PulsarRecord({}, { [[headers => properties]]: {} })`, "'headers'"],
  // Test helpers
  ["a missing hook", `useEmbeddedBroker([[{ beforeAll => { afterAll, beforeAll]] })`, "'afterAll' is missing"],
  ["a misspelled broker option", `EmbeddedBroker.start({ [[timer => clock]]: new ManualClock() })`, "'timer'"],
  ["dead letters without a subscription", `broker.[[deadLetters(readings => deadLetters(readings, subscription]])`, "Expected 2"],
  ["an unknown command in a fault", `broker.faults.outgoing([["RECEIPT" => "SEND_RECEIPT"]])`, "\"RECEIPT\""],
  ["a wrong field in a fixture's emit()", `fixture.emit(readings, { [[room: 1 => room: "1"]], celsius: 19 })`, "'number' is not assignable to type 'string'"],
];

interface KnownFlaw {
  readonly "5.9"?: Flaw;
  readonly "7"?: Flaw;
  readonly reason: string;
}

const UNTYPED = "Nest's `emit()` accepts any value. `publishTo()` is the typed call.";

/** The mistakes that get no good error, by name. Every other one must get a good error from both compilers. */
export const knownFlaws: Readonly<Record<string, KnownFlaw>> = {
  "a misspelled option beside a schema": {
    "5.9": "wrong place",
    "7": "wrong place",
    reason:
      "Skipping the JSON signature takes another type parameter, which breaks `typeof defineTopic<Value, Input>`.",
  },
  "a validator passed as the schema": {
    "5.9": "hidden cause",
    reason:
      "An object may be both a schema and a validator, so both signatures apply. The advice is in the second error.",
  },
  "a value that does not fit its own schema": {
    "5.9": "several errors",
    "7": "several errors",
    reason: "The compiler reports the last signature, which has the producer's schema. `Parameters<>` needs it there.",
  },
  "a misspelled option beside an omitted default": {
    "5.9": "wrong place",
    "7": "wrong place",
    reason: "The compiler reports the last signature, which requires every field. `Parameters<>` needs it there.",
  },
  "a consumer without a subscription": {
    "5.9": "hidden cause",
    "7": "hidden cause",
    reason: "The options are a union, so the compiler first names the member that it compares them with.",
  },
  "a validator without its options": {
    "5.9": "several errors",
    "7": "hidden cause",
    reason: "A Zod validator has a `validate` method, which the compiler compares with the option of that name.",
  },
  "a worker without a subscription": {
    "5.9": "too long",
    "7": "too long",
    reason: "The options are an intersection, which the compiler prints in full.",
  },
  "an unknown start of a stream": {
    "5.9": "no error",
    "7": "no error",
    reason: "`from` also takes a time, so its type is `string`.",
  },
  "a wrong field in emit()": { "5.9": "no error", "7": "no error", reason: UNTYPED },
  "a wrong field in a fixture's emit()": { "5.9": "no error", "7": "no error", reason: UNTYPED },
};
