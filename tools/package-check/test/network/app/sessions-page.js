// Opens every kind of session with default options, and records what each one sees.
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import { createOrder, orders } from "./topics.js";

const logs = {};
const sends = [];
let sendTimer;

const openers = {
  async reader({ client, topic, log }) {
    const reader = watch(await client.createReader({ topic }), log);
    reader.on("gap", ({ code }) => log.gaps.push(code));
    for await (const { value } of reader) log.ids.push(value.id);
  },
  async consumer({ client, topic, log, subscriptionType }) {
    const consumer = watch(await client.subscribe({ topic, subscription: "page", subscriptionType }), log);
    for await (const message of consumer) {
      log.ids.push(message.value.id);
      await consumer.acknowledge(message);
    }
  },
  async producer({ client, topic, log }) {
    const producer = watch(await client.createProducer({ topic }), log);
    const send = (id) =>
      producer.send({ value: createOrder(id) }).then(
        () => log.ids.push(id),
        (error) => log.errors.push(error.code),
      );
    sendTimer = setInterval(() => sends.push(send(sends.length)), 200);
  },
  stream: ({ token, topic, log }) =>
    followEvents(`/events/${topic.name}`, {
      topic,
      token,
      onMessage: ({ value }) => void log.ids.push(value.id),
      onGap: ({ code }) => void log.gaps.push(code),
      onStateChange: (change) => recordState(change, log),
    }),
};

function recordState({ state, error }, log) {
  log.states.push({ state, code: error?.code, at: Date.now() });
}

function watch(session, log) {
  recordState({ state: session.state }, log);
  session.on("stateChange", (change) => recordState(change, log));
  return session;
}

async function fetchToken(user) {
  // A request on a dead connection never ends by itself, and holds one of the browser's six connections to the host.
  const response = await fetch(`/tokens/${user}`, { cache: "no-store", signal: AbortSignal.timeout(5000) });
  if (!response.ok) throw new Error(`the token request got ${response.status}`);
  // Chromium reports a response that is cut inside its headers as an empty 200, which is not valid JSON.
  return (await response.json()).token;
}

async function start({ user, sessions, tokenSource }) {
  const first = await fetchToken(user);
  const connect = () => {
    let calls = 0;
    const token = {
      string: first,
      cached: () => first,
      fetched: () => fetchToken(user),
      "fetched after a refusal": () => (++calls <= 2 ? first : fetchToken(user)),
    }[tokenSource];
    return { token, client: new PulsarWebSocketClient({ serviceUrl: location.origin, token }) };
  };
  // Counting one session's calls needs a client for each.
  const shared = tokenSource === "fetched after a refusal" ? undefined : connect();
  for (const { name, kind, subscriptionType } of sessions) {
    const log = { ids: [], gaps: [], states: [], errors: [] };
    logs[name] = log;
    const parts = { ...(shared ?? connect()), topic: orders.named(`${user}-${name}`), log, subscriptionType };
    openers[kind](parts).catch((error) => log.errors.push(error.code ?? String(error)));
  }
}

async function stopSending() {
  clearInterval(sendTimer);
  await Promise.all(sends);
}

Object.assign(globalThis, { logs, sends, start, stopSending });
