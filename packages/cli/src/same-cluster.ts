import { randomUUID } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient, type TopicHealth } from "@pulsewire/client";
import { temporarySubscription } from "@pulsewire/client/internal";
import { NamespaceName, parseServiceUrl } from "@pulsewire/protocol";
import { anySignal, classicNameOf, silentLogger } from "@pulsewire/protocol/internal";
import { codeOf } from "./errors.ts";
import { clientOptionsFor, optionsFor, type Settings, type UrlName } from "./settings.ts";

/** The topic or namespace of a command. Its role may have no grant on anything else. */
export interface Target {
  readonly topic?: string | undefined;
  readonly namespace?: string | undefined;
}

/** Returns a topic for lookups. It need not exist, and a lookup does not create it. */
export function lookupTopicOf({ topic, namespace = "public/default" }: Target): string {
  if (topic !== undefined) return classicNameOf(topic);
  return `persistent://${NamespaceName.parse(namespace).toString()}/pulsewire-doctor`;
}

/** `doubtful` means that lookups reach different addresses. One broker can have several, such as one for each listener. */
export type Comparison = "same" | "different" | "doubtful" | "unknown";

/** Finds out whether two URLs name one cluster. Needs no more than a grant on the topic, and creates nothing. */
export async function compareClusters(
  settings: Settings & Readonly<Record<UrlName, string>>,
  topic: string,
  stop: AbortSignal,
): Promise<Comparison> {
  const timeoutMs = Math.min(settings.timeoutMs, settings.unconfirmed === undefined ? 5000 : 10_000);
  const logger = { ...silentLogger };
  const client = new PulsarClient({ ...clientOptionsFor(settings.serviceUrl, settings), logger });
  const { usesTls } = parseServiceUrl(settings.adminUrl);
  // An SNI proxy requires TLS, which the admin URL may lack.
  const proxyUrl = usesTls ? settings.proxyUrl : undefined;
  const httpClient = new PulsarClient({ ...clientOptionsFor(settings.adminUrl, { ...settings, proxyUrl }), logger });
  const admin = new PulsarAdmin({ ...optionsFor(settings.adminUrl, settings), logger });
  const lookUp = async (each: PulsarClient): Promise<TopicHealth | undefined> =>
    (await each.checkHealth({ topics: [topic], allowMissingTopics: true, timeoutMs, signal: stop })).topics[0];
  try {
    const found = await Promise.all([lookUp(client), lookUp(httpClient)]);
    // Clusters behind proxies can have equal internal addresses, so only a broker that was reached counts.
    const [first, second] = found.map((each) => (each?.error === undefined ? each?.broker : undefined));
    if (first === undefined) {
      // A missing topic still has a broker, so this error means that the service's cluster lacks the namespace.
      if (found[0]?.error?.code !== "TOPIC_NOT_FOUND") return "unknown";
      if (second !== undefined) return "different";
    } else if (first === second) return "same";
    const signal = anySignal(stop, AbortSignal.timeout(timeoutMs));
    const isShared = await isTopicShared(client, admin, topic, signal).catch(() => undefined);
    stop.throwIfAborted();
    if (isShared !== undefined) return isShared ? "same" : "different";
    // A broker has another port for TLS.
    return second === undefined || usesTls !== parseServiceUrl(settings.serviceUrl).usesTls ? "unknown" : "doubtful";
  } finally {
    await Promise.all([client.close(), httpClient.close(), admin.close()]);
  }
}

/** Whether the admin API sees a temporary subscription of the client. Rejects if the role may not consume. */
async function isTopicShared(
  client: PulsarClient,
  admin: PulsarAdmin,
  topic: string,
  signal: AbortSignal,
): Promise<boolean | undefined> {
  const [partition] = (await client.checkHealth({ topics: [topic], signal })).topics;
  if (partition === undefined) return undefined;
  const subscriptions = () => admin.topics.getSubscriptions(partition.topic, { signal });
  if (partition.error?.code === "TOPIC_NOT_FOUND") return await subscriptions().then(() => false);
  const name = `pulsewire-check-${randomUUID()}`;
  const options = { topic: partition.topic, forceTopicCreation: false, receiverQueueSize: 1 };
  await client.subscribe({ ...options, ...temporarySubscription(name) }, { signal });
  return await subscriptions().then(
    (names) => names.some((each) => each.endsWith(name)),
    (error: unknown) => (codeOf(error) === "NOT_FOUND" ? false : undefined),
  );
}
