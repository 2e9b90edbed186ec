import { randomUUID } from "node:crypto";
import dns from "node:dns/promises";
import { once } from "node:events";
import net from "node:net";
import { type HealthReport, PulsarClient } from "@pulsewire/client";
import { parseSniProxy, parseSocks5Proxy, requiredPrefixOf, temporarySubscription } from "@pulsewire/client/internal";
import { parseServiceUrl, type ServiceHost, TopicName } from "@pulsewire/protocol";
import {
  anySignal,
  dualStackOptions,
  formatServiceHost,
  isIssuerOutage,
  isScalable,
  reasonOf,
  silentLogger,
  untilAborted,
} from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { codeOf, EXIT, exitCodeOf, Stopped } from "../errors.ts";
import { fullName } from "../messages/receiving.ts";
import { checkDeletion } from "../policies/deletion-check.ts";
import { checkPublishRate } from "../policies/publish-rate-check.ts";
import { lookupTopicOf } from "../same-cluster.ts";
import { clientOptionsFor, SET_ADMIN_URL } from "../settings.ts";

const CREDENTIALS = "Pass valid credentials with --token, or with --auth-plugin and --auth-params.";
const ISSUER_ADVICE = "Try again once the issuer is back. Your credentials were not refused.";
// Without a grant on the namespace, a missing topic looks the same as a missing grant.
const GRANT_ADVICE =
  "Check the topic's name. If it is right, ask an administrator to grant your role produce or consume on it.";
const MISSING_ADVICE = "Create them, unless the broker creates topics on first use.";
const DEFAULT_ADVICE = {
  TLS: "Use a host name that the broker's certificate lists, and check that no certificate has expired.",
  CONNECT: "Check that this is a Pulsar port, and read the broker's log.",
};

/** Checks each layer of a connection in turn, and stops at the first one that the next depends on. */
export async function doctor(context: Context, topic: string | undefined): Promise<void> {
  const checks = new Checks(context);
  await checks.run(topic === undefined ? undefined : fullName(topic));
  if (checks.exitCode !== 0) throw new Stopped("a check failed", checks.exitCode);
}

class Checks {
  exitCode = 0;
  readonly #context: Context;
  readonly #timeoutMs: number;

  constructor(context: Context) {
    this.#context = context;
    this.#timeoutMs = context.flags.timeout ?? 10_000;
  }

  async run(topic: string | undefined): Promise<void> {
    const { settings } = this.#context;
    const { hosts, scheme, usesTls } = parseServiceUrl(settings.serviceUrl);
    if (settings.file !== undefined) await this.#print("ok", "settings", `from ${settings.file.label}`);
    this.#context.warnAboutCredentials(settings.serviceUrl);
    // Rejects invalid proxy settings before any check could bypass the proxy.
    if (settings.proxyUrl ?? settings.socks5.socks5ProxyAddress) void this.#context.client;
    const sni = scheme === "pulsar+ssl" ? parseSniProxy(settings.proxyUrl) : undefined;
    const proxy = parseSocks5Proxy(settings.socks5.socks5ProxyAddress) ?? sni;
    if (proxy !== undefined && !(await this.#reach(proxy, true))) return;
    const reachable: string[] = [];
    // Only the proxy can resolve and reach the hosts behind it.
    for (const host of hosts) if (proxy || (await this.#reach(host, false))) reachable.push(formatServiceHost(host));
    if (reachable.length === 0) return;
    const client = new PulsarClient({
      ...clientOptionsFor(`${scheme}://${reachable.join(",")}`, settings),
      operationTimeoutMs: this.#timeoutMs,
      // The checks report what the client would warn about.
      logger: { ...silentLogger },
    });
    try {
      const options = { timeoutMs: this.#timeoutMs, signal: this.#context.signal };
      if (!(await this.#handshake(await client.checkHealth(options), usesTls))) return;
      const health = await client.checkHealth({
        ...options,
        topics: [topic ?? lookupTopicOf({})],
        allowMissingTopics: true,
      });
      if (await this.#advertisedAddress(health, topic)) await this.#permission(client, topic);
      if (await this.#adminApi(topic)) await this.#policies(topic);
    } finally {
      await client.close();
    }
  }

  async #reach({ host, port }: ServiceHost, isProxy: boolean): Promise<boolean> {
    const signal = anySignal(this.#context.signal, AbortSignal.timeout(this.#timeoutMs));
    try {
      const addresses = await untilAborted(signal, () => dns.lookup(host, { all: true }));
      await this.#print("ok", "DNS", `${host} is ${addresses.map(({ address }) => address).join(", ")}`);
    } catch (error) {
      const advice = `Correct the host in the ${isProxy ? "proxy's address" : "service URL"}, or connect to the network or VPN that knows it.`;
      return this.#fail("DNS", `cannot resolve ${host} (${codeOf(error) ?? "timed out"})`, advice);
    }
    const address = `${isProxy ? "the proxy at " : ""}${formatServiceHost({ host, port })}`;
    const socket = net.connect({ host, port, ...dualStackOptions(net) });
    try {
      await once(socket, "connect", { signal });
    } catch (error) {
      if (codeOf(error) === "ECONNREFUSED") {
        const advice = isProxy
          ? "Correct the proxy's address, or start the proxy."
          : 'Correct --service-url or PULSAR_SERVICE_URL, or start a development broker with "pulsewire broker".';
        return this.#fail("port", `nothing listens on ${address}`, advice);
      }
      const reason = signal.aborted ? "timed out" : codeOf(error);
      return this.#fail(
        "port",
        `cannot connect to ${address} (${reason})`,
        "Open the port in firewalls and network policies.",
      );
    } finally {
      socket.destroy();
    }
    return this.#print("ok", "port", `${address} accepts connections`);
  }

  async #handshake({ service: { error } }: HealthReport, usesTls: boolean): Promise<boolean> {
    const { tls, authentication } = this.#context.settings;
    if (error?.code === "AUTHENTICATION" && error.message.includes("socks5Proxy")) {
      return this.#fail("proxy", error.message, "Set PULSAR_SOCKS5_USERNAME and PULSAR_SOCKS5_PASSWORD.", EXIT.denied);
    }
    if (isIssuerOutage(error)) return this.#fail("authentication", reasonOf(error), ISSUER_ADVICE);
    if (error?.code === "TLS" || error?.code === "CONNECT") {
      const [problem = "", hint] = error.message.split(/[;:] ((?:if |set tls|check |the port ).*)/s);
      const advice = hint === undefined ? DEFAULT_ADVICE[error.code] : adviceOf(hint);
      return this.#fail(error.code === "TLS" || /TLS/.test(advice) ? "TLS" : "protocol", problem, advice);
    }
    if (error !== undefined && error.code !== "AUTHENTICATION") {
      return this.#fail("broker", error.message, DEFAULT_ADVICE.CONNECT);
    }
    if (!usesTls) await this.#print("skip", "TLS", "the service URL does not use TLS");
    else if (tls.allowInsecureConnection === true || tls.hostnameVerification === false) {
      const advice = "Set tlsAllowInsecureConnection=false and tlsEnableHostnameVerification=true.";
      await this.#print("warn", "TLS", "the broker's identity is not fully verified", advice);
    } else await this.#print("ok", "TLS", "the certificate is trusted and matches the host");
    if (error !== undefined) return this.#fail("authentication", error.message, CREDENTIALS, EXIT.denied);
    const detail = authentication === undefined ? "not required" : `${authentication.methodName} credentials accepted`;
    return this.#print("ok", "authentication", detail);
  }

  /** Brokers only answer a lookup after authentication, and only for a role that may use the topic. */
  async #advertisedAddress({ topics }: HealthReport, topic: string | undefined): Promise<boolean> {
    const error = topics.find((each) => each.error !== undefined)?.error;
    const check = "advertised address";
    if (error === undefined) {
      return this.#print("ok", check, `connected to ${[...new Set(topics.map(({ broker }) => broker))].join(", ")}`);
    }
    if (
      error.code !== "AUTHORIZATION" &&
      error.code !== "TOPIC_NOT_FOUND" &&
      !/namespace|policies/i.test(error.message)
    ) {
      const advice =
        "Set the broker's advertisedAddress to a host that this machine can reach, or choose a listener with --listener-name.";
      return this.#fail(check, error.message, advice);
    }
    if (topic === undefined) {
      await this.#print("skip", check, "public/default is not available", 'Name a topic: "pulsewire doctor TOPIC".');
      return false;
    }
    if (error.code === "AUTHORIZATION") return this.#fail("permission", error.message, GRANT_ADVICE, EXIT.denied);
    return this.#fail(
      "namespace",
      error.message,
      "Correct the topic's tenant and namespace, or create them.",
      EXIT.notFound,
    );
  }

  async #permission(client: PulsarClient, topic: string | undefined): Promise<unknown> {
    if (topic === undefined)
      return this.#print("skip", "permission", 'name a topic to check it: "pulsewire doctor TOPIC"');
    const { signal } = this.#context;
    // Attaching would create the topic.
    const { topics } = await client.checkHealth({ topics: [topic], timeoutMs: this.#timeoutMs, signal });
    if (topics.some(({ error }) => error?.code === "TOPIC_NOT_FOUND"))
      return this.#print(
        "warn",
        "permission",
        `may look up ${topic}, but it does not exist`,
        "Create it, or correct its name.",
      );
    const partitions = isScalable(topic) ? [topic] : topics.map((each) => each.topic);
    const { produce, consume, missing, errors } = await probePermissions(client, partitions, signal);
    signal.throwIfAborted();
    const failure = errors.find((error) => exitCodeOf(error) === EXIT.unreachable);
    if (failure !== undefined) return this.#fail("permission", reasonOf(failure), "Read the broker's log.");
    // Some brokers report a missing partition before they check the permission.
    if (missing.length === partitions.length) {
      return this.#print("warn", "permission", `may look up ${topic}, but its partitions do not exist`, MISSING_ADVICE);
    }
    if (produce === false && consume === false) {
      return this.#fail("permission", `may not produce or consume on ${topic}`, GRANT_ADVICE, EXIT.denied);
    }
    const actions = Object.entries({ produce, consume });
    const named = (result: boolean): string =>
      actions.flatMap(([name, may]) => (may === result ? [name] : [])).join(" and ");
    const detail = `may ${named(true) || "look up partitions"} on ${topic}${named(false) && `, but not ${named(false)}`}`;
    if (consume === undefined) {
      const advice =
        "Behind a proxy, make the proxy's role an admin of the tenant. Otherwise no prefix suits both roles.";
      return this.#print("warn", "permission", `${detail}; the broker refuses the subscription's prefix`, advice);
    }
    if (missing.length === 0) return this.#print("ok", "permission", detail);
    const names = missing.map((name) => TopicName.parse(name).localName).join(", ");
    return this.#print("warn", "permission", `${detail}; missing partitions: ${names}`, MISSING_ADVICE);
  }

  /** Returns whether the admin API is usable. A missing one is only a warning, because messaging works without it. */
  async #adminApi(topic: string | undefined): Promise<boolean> {
    try {
      await this.#context.confirmUrl("adminUrl");
    } catch (error) {
      this.#context.signal.throwIfAborted();
      await this.#print("warn", "admin API", reasonOf(error), "Administration and dead-letters need it.");
      return false;
    }
    const { settings } = this.#context;
    const signal = anySignal(this.#context.signal, AbortSignal.timeout(this.#timeoutMs));
    const advice = `Administration and dead-letters need it: ${SET_ADMIN_URL}.`;
    try {
      await this.#context.admin.topics.getPartitionedTopicMetadata(lookupTopicOf({ topic }), { signal });
    } catch (error) {
      this.#context.signal.throwIfAborted();
      const code = codeOf(error);
      if (code !== "NOT_FOUND" && code !== "AUTHORIZATION") {
        const problem = settings.adminUrl === undefined ? "its URL is not set" : reasonOf(error);
        await this.#print("warn", "admin API", problem, code === "AUTHENTICATION" ? CREDENTIALS : advice);
        return false;
      }
    }
    const comparison = await this.#context.compareUrls();
    const mismatch = this.#context.describeMismatch(comparison);
    const correction = "Give both URLs of one cluster.";
    if (mismatch === undefined) return this.#print("ok", "admin API", `${settings.adminUrl} responds`);
    if (comparison === "different") return this.#fail("admin API", mismatch, correction, EXIT.usage);
    return this.#print("warn", "admin API", mismatch, correction);
  }

  async #policies(topic: string | undefined): Promise<void> {
    const { admin, signal } = this.#context;
    const newCall = () => ({ signal: anySignal(signal, AbortSignal.timeout(this.#timeoutMs)) });
    for (const [name, check] of Object.entries({ policies: checkDeletion, "publish rate": checkPublishRate })) {
      const findings = await check(admin, lookupTopicOf({ topic }), newCall);
      signal.throwIfAborted();
      for (const { status, detail, advice } of findings) await this.#print(status, name, detail, advice);
    }
  }

  async #fail(check: string, problem: string, advice: string, exitCode: number = EXIT.unreachable): Promise<false> {
    this.#context.signal.throwIfAborted();
    this.exitCode ||= exitCode;
    await this.#print("fail", check, problem, advice);
    return false;
  }

  async #print(status: "ok" | "skip" | "warn" | "fail", check: string, detail: string, advice?: string): Promise<true> {
    const line = `${(status === "fail" ? "FAIL" : status).padEnd(6)}${check.padEnd(20)}${detail}`;
    const text = advice === undefined ? [line] : [line, `${" ".repeat(26)}${advice}`];
    await this.#context.terminal.result({ check, status, detail, advice }, ...text);
    return true;
  }
}

/** Turns the client's hint into a sentence about this command's flags. */
function adviceOf(hint: string): string {
  if (hint.includes("tls.ca")) return "Pass the authority that signed the broker's certificate with --tls-trust-certs.";
  return `${hint.charAt(0).toUpperCase()}${hint.slice(1)}.`;
}

/** Each permission is undefined if it cannot be checked. */
interface Permissions {
  readonly produce: boolean | undefined;
  readonly consume: boolean | undefined;
  readonly missing: readonly string[];
  readonly errors: readonly unknown[];
}

/**
 * Attaches to a topic that the role may look up, without creating a partition. Brokers check the permission first, so
 * any other refusal, such as for a schema or an exclusive producer, proves it.
 */
async function probePermissions(
  client: PulsarClient,
  partitions: readonly string[],
  signal: AbortSignal,
): Promise<Permissions> {
  const errorOf = (opening: Promise<{ close(): Promise<void> }>): Promise<unknown> =>
    opening.then(
      (opened) => opened.close(),
      (error: unknown) => error,
    );
  const options = { ...temporarySubscription(`pulsewire-doctor-${randomUUID()}`), forceTopicCreation: false };
  const subscribe = (topic: string) =>
    isScalable(topic)
      ? client.createReader({ topic, startMessageId: "latest" }, { signal })
      : client.subscribe({ topic, ...options, receiverQueueSize: 1 }, { signal });
  const errors = await Promise.all(partitions.map((topic) => errorOf(subscribe(topic))));
  const denial = errors.find((error) => codeOf(error) === "AUTHORIZATION");
  const consume = requiredPrefixOf(denial) === undefined ? denial === undefined : undefined;
  const missing = partitions.filter((_, at) => codeOf(errors[at]) === "TOPIC_NOT_FOUND");
  // A producer would create a missing partition, and only a consumer can tell that one exists.
  const topic = partitions.find(
    (name) => isScalable(name) || !TopicName.parse(name).isPartition || (consume && !missing.includes(name)),
  );
  // The lookup needed one of the two permissions.
  if (topic === undefined) return { produce: consume === false || undefined, consume, missing, errors };
  const error = await errorOf(client.createProducer({ topic }, { signal }));
  return { produce: codeOf(error) !== "AUTHORIZATION", consume, missing, errors: [...errors, error] };
}
