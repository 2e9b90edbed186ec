// Runs pulsar-flex scenarios: `scenarios.cjs serviceUrl adminUrl name...`, or `scenarios.cjs list`.
// Prints `ok name` or `failed name reason` for each. Set NODE_PATH to the node_modules that contains pulsar-flex.
const { Consumer, Producer, logLevel } = require("pulsar-flex");

const scenarios = {
  exclusive: (context) => exchange(context, Consumer.SUB_TYPES.EXCLUSIVE),
  failover: (context) => exchange(context, Consumer.SUB_TYPES.FAILOVER),
  shared: (context) => exchange(context, Consumer.SUB_TYPES.SHARED),
  "key-shared": (context) => exchange(context, Consumer.SUB_TYPES.KEY_SHARED),
  "negative-ack": negativeAck,
};

async function exchange(context, subType) {
  const consumer = context.consumer(subType);
  await consumer.subscribe();
  const producer = context.producer();
  await producer.create();
  const wanted = Array.from({ length: 20 }, (_, index) => `message ${index}`);
  await producer.sendBatch({ messages: wanted.slice(0, 10).map((payload) => ({ payload, properties: { a: "b" } })) });
  for (const payload of wanted.slice(10)) await producer.sendMessage({ payload, properties: { a: "b" } });
  const received = [];
  await new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`received only ${received.length}`)), 10_000);
    const onMessage = async ({ ack, message, properties }) => {
      if (properties.a !== "b") reject(new Error(`properties are ${JSON.stringify(properties)}`));
      received.push(message.toString());
      await ack();
      if (received.length < wanted.length) return;
      clearTimeout(timer);
      resolve();
    };
    consumer.run({ onMessage, autoAck: false }).catch(reject);
  });
  if (received.join() !== wanted.join()) throw new Error(`received ${received.join()}`);
}

async function negativeAck(context) {
  const consumer = context.consumer(Consumer.SUB_TYPES.SHARED);
  await consumer.subscribe();
  const producer = context.producer();
  await producer.create();
  await producer.sendMessage({ payload: "again", properties: {} });
  const counts = [];
  await new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`redelivery counts: ${counts.join()}`)), 10_000);
    const onMessage = async ({ ack, redeliveryCount }) => {
      counts.push(redeliveryCount);
      if (counts.length < 3) return await ack({ type: Consumer.ACK_TYPES.NEGATIVE });
      await ack();
      clearTimeout(timer);
      resolve();
    };
    consumer.run({ onMessage, autoAck: false }).catch(reject);
  });
  if (counts.join() !== "0,1,2") throw new Error(`redelivery counts: ${counts.join()}`);
}

function contextOf(serviceUrl, name) {
  const topic = `persistent://public/default/flex-${name}-${Date.now()}`;
  const common = { topic, discoveryServers: [new URL(serviceUrl).host], logLevel: logLevel.ERROR };
  return {
    producer: () => new Producer({ ...common, producerAccessMode: Producer.ACCESS_MODES.SHARED }),
    consumer: (subType) =>
      new Consumer({ ...common, subType, subscription: "s", consumerName: "c", receiveQueueSize: 100 }),
  };
}

async function main([serviceUrl, , ...names]) {
  for (const name of names) {
    try {
      await scenarios[name](contextOf(serviceUrl, name));
      console.log(`ok ${name}`);
    } catch (error) {
      console.log(`failed ${name} ${String(error).replaceAll("\n", " ")}`);
    }
  }
}

const args = process.argv.slice(2);
if (args[0] === "list") console.log(Object.keys(scenarios).join("\n"));
else {
  main(args).then(
    () => process.exit(0),
    (error) => {
      console.error(error);
      process.exit(1);
    },
  );
}
