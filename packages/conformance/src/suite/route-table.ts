import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { isAtLeast } from "@pulsewire/apache-pulsar";
import type { RawClient } from "../raw/raw-client.ts";
import { subscribe } from "../raw/raw-consumer.ts";
import { createProducer } from "../raw/raw-producer.ts";
import { openTransaction } from "../raw/raw-transaction.ts";

/** Runs the rows of an admin route table in a tenant of its own. `routes/README.md` describes the format. */
export class RouteTable {
  readonly #adminUrl: string;
  readonly #client: RawClient;
  readonly #tenant = `t${randomBytes(6).toString("hex")}`;
  readonly #variables = new Map([
    ["$tenant", this.#tenant],
    ["$ns", `/admin/v2/namespaces/${this.#tenant}/ns`],
    ["$p", `/admin/v2/persistent/${this.#tenant}/ns`],
    ["$np", `/admin/v2/non-persistent/${this.#tenant}/ns`],
    ["$schemas", `/admin/v2/schemas/${this.#tenant}/ns`],
    ["$BOM", "\uFEFF"],
  ]);

  constructor(adminUrl: string, client: RawClient) {
    this.#adminUrl = adminUrl;
    this.#client = client;
  }

  async createNamespace(): Promise<void> {
    await this.send('PUT /admin/v2/tenants/$tenant {"allowedClusters":["standalone"]}');
    await this.send("PUT $ns");
  }

  /** Runs a row that uses the binary protocol. */
  async prepare(row: string): Promise<void> {
    const [action, name, ...values] = row.split(" ");
    const topic = `persistent://${this.#tenant}/ns/${name}`;
    if (action === "publish") {
      const [id] = await (await createProducer(this.#client, topic)).sendAll(values);
      this.#variables.set("$ledger", String(id?.ledgerId));
    } else if (action === "subscribe") await subscribe(this.#client, topic);
    else if (action === "begin") {
      this.#variables.set("$txn", String((await openTransaction(this.#client)).id.txnidLeastBits));
    } else throw new Error(`invalid row: ${row}`);
  }

  /** Sends a request. Values that change between runs are replaced in the response. */
  async send(row: string): Promise<{ readonly status: number | undefined; readonly body: string }> {
    const expanded = row.replace(/\$[a-zA-Z]+/g, (name) => this.#variables.get(name) ?? name);
    const [, method, path, extra = "", body = ""] = /^(\w+) (\S+)((?: <.*?>)*) ?(.*)$/.exec(expanded) ?? [];
    const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
    const sent = request(this.#adminUrl, { method, path, headers });
    for (const [, name = "", value = ""] of extra.matchAll(/<(.*?): ?(.*?)>/g)) {
      if (value === "") sent.removeHeader(name);
      else sent.setHeader(name, value);
    }
    const [response] = (await once(sent.end(body), "response")) as [IncomingMessage];
    const stable = (await text(response))
      .replaceAll(this.#tenant, "$tenant")
      .replace(/(127\.0\.0\.1|localhost):\d+/g, "$address")
      .replace(/"(ledgerId|timestamp)":\d+/g, '"$1":0');
    return { status: response.statusCode, body: stable };
  }
}

/** Applies a row's `since` lines, up to a broker's version. */
export function rowFor(version: string, lines: string): string {
  const [first = "", ...changes] = lines.split(/\r?\n +since /);
  return changes.reduce((row, change) => {
    const [, since = "", status, body = ""] = /^(\S+) -> (\d+) ?(.*)$/.exec(change) ?? [];
    if (status === undefined) throw new Error(`invalid row: since ${change}`);
    if (!isAtLeast(version, since)) return row;
    const [, sent, earlier = ""] = /^(.*?) -> \d+ ?(.*)$/.exec(row) ?? [];
    if (!body.startsWith("+")) return `${sent} -> ${status} ${body}`;
    const changed = JSON.parse(body.slice(1)) as Record<string, unknown>;
    const fields = Object.entries({ ...(JSON.parse(earlier) as object), ...changed });
    return `${sent} -> ${status} ${JSON.stringify(Object.fromEntries(fields.filter(([name]) => changed[name] !== null)))}`;
  }, first);
}

/** Parses a JSON body and sorts its arrays of strings, which are sets in Pulsar. Returns other bodies unchanged. */
export function comparable(body: string): unknown {
  try {
    return JSON.parse(body, (_key, value: unknown) =>
      Array.isArray(value) && value.every((item) => typeof item === "string") ? value.toSorted() : value,
    );
  } catch {
    return body;
  }
}
