// The query chooses what the page opens.
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";

const query = new URLSearchParams(location.search);
const status = { search: location.search, isRestored: false, state: "", seen: [] };
globalThis.pageStatus = status;
addEventListener("pageshow", ({ persisted }) => (status.isRestored = persisted));

if (query.has("stream")) {
  await followEvents("/news", {
    pauseWhenHidden: query.has("pause"),
    onMessage: ({ value }) => status.seen.push(value),
    onGap: ({ code }) => status.seen.push(code),
    onStateChange: ({ state }) => (status.state = state),
  });
} else if (query.has("sockets")) {
  const client = new PulsarWebSocketClient({ serviceUrl: location.origin });
  const consumer = await client.subscribe({ topic: "news", subscription: "page" });
  const reader = await client.createReader({ topic: "news", startMessageId: "earliest" });
  const producer = await client.createProducer({ topic: "visits", name: "page" });
  const send = ({ type }) => void producer.send({ value: new TextEncoder().encode(type) });
  addEventListener("pagehide", send);
  document.addEventListener("freeze", send);
  Object.assign(status, { state: "ready", read: [] });
  const collect = async (messages, list) => {
    for await (const { data } of messages) list.push(new TextDecoder().decode(data));
  };
  await Promise.all([collect(consumer, status.seen), collect(reader, status.read)]);
}
