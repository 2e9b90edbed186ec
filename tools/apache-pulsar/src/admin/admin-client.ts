import { withTimeout } from "../deadline.ts";
import { AdminRequestError } from "../errors.ts";
import { namespacePath, topicPath } from "./admin-path.ts";

export interface AdminClientOptions {
  /** Bearer token sent with every request. Default: none. */
  readonly token?: string | undefined;
  /** Timeout per request, including redirects. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** The broker that owns a topic. */
export interface TopicOwner {
  /** `pulsar://host:port` of the broker. */
  readonly brokerUrl: string;
  /** `http://host:port` of the broker. */
  readonly httpUrl: string;
}

const maxRedirects = 5;

/**
 * A client for the parts of the admin REST API that tests need. Topic names may be short or fully qualified
 * (`persistent://tenant/namespace/topic`), and namespaces are `tenant/namespace`. Every method throws {@link
 * AdminRequestError} on a non-2xx response.
 */
export class AdminClient {
  readonly #url: string;
  readonly #token: string | undefined;
  readonly #timeoutMs: number;

  /** `url` is a broker's `http://host:port`. */
  constructor(url: string, options: AdminClientOptions = {}) {
    this.#url = url.replace(/\/+$/u, "");
    this.#token = options.token;
    this.#timeoutMs = options.timeoutMs ?? 30_000;
  }

  /**
   * Sends a request, e.g. `request("GET", "/admin/v2/clusters")`, with `body` as JSON, and follows redirects. Returns
   * the parsed response, the raw text if it isn't JSON, or undefined if it is empty.
   */
  async request(method: string, path: string, body?: unknown, signal?: AbortSignal): Promise<unknown> {
    const init: RequestInit = {
      method,
      redirect: "manual",
      signal: withTimeout(signal, this.#timeoutMs),
      headers: {
        ...(this.#token === undefined ? {} : { authorization: `Bearer ${this.#token}` }),
        ...(body === undefined ? {} : { "content-type": "application/json" }),
      },
      body: body === undefined ? null : JSON.stringify(body),
    };
    const answer = await this.#send(new URL(path, this.#url), init);
    if (answer.text === "") return undefined;
    try {
      return JSON.parse(answer.text) as unknown;
    } catch {
      return answer.text;
    }
  }

  /** Follows redirects manually, because `fetch` drops the token on a redirect to another port. */
  async #send(start: URL, init: RequestInit): Promise<{ readonly text: string }> {
    let url = start;
    for (let redirects = 0; ; redirects++) {
      const name = `${init.method ?? "GET"} ${url.href}`;
      let response: Response;
      let text: string;
      try {
        response = await fetch(url, init);
        text = await response.text();
      } catch (cause) {
        const reason = cause instanceof Error && cause.cause instanceof Error ? cause.cause : cause;
        throw new AdminRequestError(name, 0, String(reason), { cause });
      }
      const location = response.headers.get("location");
      if (response.status >= 300 && response.status < 400 && location !== null && redirects < maxRedirects) {
        url = new URL(location, url);
        continue;
      }
      if (!response.ok) throw new AdminRequestError(name, response.status, text);
      return { text };
    }
  }

  /** Creates a non-partitioned topic. */
  async createTopic(topic: string): Promise<void> {
    await this.request("PUT", topicPath(topic));
  }

  /** `force` disconnects producers and consumers. Default: false. */
  async deleteTopic(topic: string, options: { readonly force?: boolean } = {}): Promise<void> {
    await this.request("DELETE", `${topicPath(topic)}?force=${String(options.force ?? false)}`);
  }

  async createPartitionedTopic(topic: string, partitions: number): Promise<void> {
    await this.request("PUT", `${topicPath(topic)}/partitions`, partitions);
  }

  /** Increases the number of partitions. */
  async updatePartitions(topic: string, partitions: number): Promise<void> {
    await this.request("POST", `${topicPath(topic)}/partitions`, partitions);
  }

  /** `force` disconnects producers and consumers. Default: false. */
  async deletePartitionedTopic(topic: string, options: { readonly force?: boolean } = {}): Promise<void> {
    await this.request("DELETE", `${topicPath(topic)}/partitions?force=${String(options.force ?? false)}`);
  }

  /** Closes the topic on its broker, forcing clients to look it up again. */
  async unloadTopic(topic: string): Promise<void> {
    await this.request("PUT", `${topicPath(topic)}/unload`);
  }

  /** Permanently closes the topic to new messages and returns the last message id. */
  async terminateTopic(topic: string): Promise<{ readonly ledgerId: bigint; readonly entryId: bigint }> {
    const last = (await this.request("POST", `${topicPath(topic)}/terminate`)) as {
      readonly ledgerId: number;
      readonly entryId: number;
    };
    return { ledgerId: BigInt(last.ledgerId), entryId: BigInt(last.entryId) };
  }

  async topicStats(topic: string): Promise<Record<string, unknown>> {
    return (await this.request("GET", `${topicPath(topic)}/stats`)) as Record<string, unknown>;
  }

  /** Returns ledger and cursor statistics. */
  async topicInternalStats(topic: string): Promise<Record<string, unknown>> {
    return (await this.request("GET", `${topicPath(topic)}/internalStats`)) as Record<string, unknown>;
  }

  async subscriptions(topic: string): Promise<readonly string[]> {
    return (await this.request("GET", `${topicPath(topic)}/subscriptions`)) as readonly string[];
  }

  /** Returns the topic's owner, assigning one if necessary. */
  async lookup(topic: string): Promise<TopicOwner> {
    const path = topicPath(topic).replace("/admin/v2/", "/lookup/v2/topic/");
    const { brokerUrl, httpUrl } = (await this.request("GET", path)) as TopicOwner;
    return { brokerUrl, httpUrl };
  }

  /** `policies` uses Pulsar's field names, e.g. `{ bundles: { numBundles: 4 } }`. */
  async createNamespace(namespace: string, policies: Readonly<Record<string, unknown>> = {}): Promise<void> {
    await this.request("PUT", namespacePath(namespace), policies);
  }

  /** `force` also deletes its topics, if the broker allows that. Default: false. */
  async deleteNamespace(namespace: string, options: { readonly force?: boolean } = {}): Promise<void> {
    await this.request("DELETE", `${namespacePath(namespace)}?force=${String(options.force ?? false)}`);
  }

  async namespacePolicies(namespace: string): Promise<Record<string, unknown>> {
    return (await this.request("GET", namespacePath(namespace))) as Record<string, unknown>;
  }

  /** Sets a policy by its last path segment, e.g. `("public/default", "deduplication", true)`. */
  async setNamespacePolicy(namespace: string, policy: string, value: unknown): Promise<void> {
    await this.request("POST", `${namespacePath(namespace)}/${policy}`, value);
  }

  async unloadNamespace(namespace: string): Promise<void> {
    await this.request("PUT", `${namespacePath(namespace)}/unload`);
  }

  /** Returns the HTTP `host:port` of each active broker. */
  async brokers(): Promise<readonly string[]> {
    return (await this.request("GET", "/admin/v2/brokers")) as readonly string[];
  }
}
