import { schemaVersionFromBytes, TopicName } from "@pulsewire/protocol";
import {
  classicNameOf,
  formatServiceHost,
  isIssuerOutage,
  parseBoundedJson,
  restPathOf,
  withDeadline,
} from "@pulsewire/protocol/internal";
import type { BrokerAddress } from "../connection/broker-address.ts";
import { describeTarget } from "../connection/server-errors.ts";
import {
  AuthenticationError,
  AuthorizationError,
  LookupError,
  PulsarError,
  ServiceNotReadyError,
  TooManyRequestsError,
  TopicNotFoundError,
} from "../errors.ts";
import type { HttpResponse } from "../security/http-exchange.ts";
import { BaseLookup, type LookupCall, type LookupSettings } from "./base-lookup.ts";
import { selectBrokerUrl } from "./broker-url.ts";
import type { HttpRequester } from "./http-requester.ts";
import { followRedirects, isPermissionDenied, reasonIn } from "./http-responses.ts";
import type { LookupService, PartitionsOptions, TopicSchema, TopicsOfNamespaceOptions } from "./lookup-service.ts";
import { guardHttpRequest } from "./missing-namespace.ts";
import { topicSchemaOfJson } from "./schema-json.ts";

/** Looks up topics through `lookup/v2/topic` and `admin/v2` for HTTP service URLs. Retries like the binary lookup. */
export class HttpLookup extends BaseLookup implements LookupService {
  readonly #requester: Pick<HttpRequester, "get">;
  /** Added to errors until a broker has responded. */
  #portAdvice: string | undefined;

  constructor(options: LookupSettings, requester: Pick<HttpRequester, "get">) {
    super(options);
    this.#requester = requester;
    this.#portAdvice = options.target.portAdvice;
  }

  protected override async findBroker(call: LookupCall): Promise<BrokerAddress> {
    const { topic } = call;
    const { usesTls, listenerName } = this.options;
    const query = listenerName === undefined ? {} : { listenerName };
    const found = recordOf(await this.#request(call, `lookup/v2/topic/${restPathOf(topic)}`, query), call);
    const { brokerUrl, brokerUrlTls, brokerUrlSsl } = found;
    const urls = { brokerServiceUrl: textOf(brokerUrl), brokerServiceUrlTls: textOf(brokerUrlTls ?? brokerUrlSsl) };
    const address = selectBrokerUrl(urls, usesTls, topic);
    return { logical: address, physical: address };
  }

  partitions(topic: string, options: PartitionsOptions = {}): Promise<number> {
    return this.run(topic, options.signal, async (call) => {
      const checkAllowAutoCreation = String(options.autoCreate ?? true);
      const path = `admin/v2/${TopicName.parse(topic).restPath}/partitions`;
      const { partitions } = recordOf(await this.#request(call, path, { checkAllowAutoCreation }), call);
      if (Number.isSafeInteger(partitions) && (partitions as number) >= 0) return partitions as number;
      throw new LookupError("the broker did not return a partition count", { topic });
    });
  }

  topicsOfNamespace(namespace: string, options: TopicsOfNamespaceOptions): Promise<readonly string[] | undefined> {
    return this.run(namespace, options.signal, async (call) => {
      const { mode } = options;
      try {
        const topics = parse(await this.#request(call, `admin/v2/namespaces/${namespace}/topics`, { mode }), call);
        if (Array.isArray(topics) && topics.every((topic) => typeof topic === "string")) return topics;
      } catch (error) {
        if (error instanceof TopicNotFoundError) return [];
        throw error;
      }
      throw new LookupError("the broker did not return a topic list", { topic: namespace });
    });
  }

  protected override requestSchema(topic: string, version: Uint8Array | undefined): Promise<TopicSchema | undefined> {
    const { namespace, localName } = TopicName.parse(classicNameOf(topic)).partitionedTopic;
    const number = version === undefined ? "" : `/${schemaVersionFromBytes(version)}`;
    // Brokers decode the name twice on this route.
    const name = encodeURIComponent(encodeURIComponent(localName));
    const path = `admin/v2/schemas/${namespace.toString()}/${name}/schema${number}`;
    return this.run(topic, undefined, async (call) =>
      topicSchemaOfJson(recordOf(await this.#request(call, path, {}), call), topic),
    );
  }

  /** Queries the service host, follows redirects and returns the response body. */
  async #request(call: LookupCall, path: string, query: Readonly<Record<string, string>>): Promise<string> {
    const { clock, usesTls, maxLookupRedirects, hosts } = this.options;
    const deadline = { signal: call.signal, timeoutMs: this.remainingMs(call), onTimeout: () => this.timeout(call) };
    const url = new URL(`${usesTls ? "https" : "http"}://${formatServiceHost(call.host)}/${path}`);
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    try {
      const response = await withDeadline({ ...deadline, clock }, (signal) => {
        const send = (to: URL): Promise<HttpResponse> => this.#requester.get(to, signal);
        const follow = (): Promise<HttpResponse> => followRedirects(url, maxLookupRedirects, send, call.topic);
        return guardHttpRequest("GET", url, send, follow, hosts.count > 1);
      });
      if (response.status === 200 || response.body.startsWith('{"reason"')) this.#portAdvice = undefined;
      if (response.status === 200) return response.body;
      throw errorOf(response, call.topic);
    } catch (error) {
      if (isIssuerOutage(error)) throw error;
      if (this.#portAdvice !== undefined && PulsarError.isPulsarError(error) && error !== call.signal?.reason) {
        error.message += `. ${this.#portAdvice}`;
      }
      throw error;
    }
  }
}

function parse(body: string, { topic, host }: LookupCall): unknown {
  try {
    return parseBoundedJson(body);
  } catch (cause) {
    const problem =
      cause instanceof RangeError
        ? `is too large: ${cause.message}`
        : "is not valid JSON; check that it is a broker's web port";
    throw new LookupError(`the response from ${formatServiceHost(host)} ${problem}`, { topic, cause });
  }
}

function recordOf(body: string, call: LookupCall): Readonly<Record<string, unknown>> {
  const value = parse(body, call);
  if (typeof value === "object" && value !== null) return value as Readonly<Record<string, unknown>>;
  throw new LookupError("the broker's response is not a JSON object", { topic: call.topic });
}

function textOf(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

function errorOf({ status, body }: HttpResponse, topic: string): PulsarError {
  const context = { topic, serverMessage: `HTTP ${status}: ${reasonIn(body)}` };
  const message = context.serverMessage + describeTarget(context);
  switch (status) {
    case 401:
      return isPermissionDenied(reasonIn(body))
        ? new AuthorizationError(message, context)
        : new AuthenticationError(message, context);
    case 403:
      return new AuthorizationError(message, context);
    case 404:
      return new TopicNotFoundError(message, context);
    case 429:
      return new TooManyRequestsError(message, context);
    case 503:
      return new ServiceNotReadyError(message, context);
    default:
      return new LookupError(message, context);
  }
}
