import type { IncomingMessage, ServerResponse } from "node:http";
import { unlessThrown } from "@pulsewire/protocol/internal";
import { readCredentials } from "../clients/credentials.ts";
import type { ResolvedGatewayOptions } from "../options/resolve-gateway-options.ts";
import { requireAuthorized } from "../upgrade/callbacks.ts";
import { RefusedError } from "../upgrade/refusal.ts";
import { splitTarget } from "../upgrade/split-target.ts";
import type { TopicSessions } from "./topic-sessions.ts";

/** Matches the routes for all topics and for a single topic. */
const PATH = /^\/admin\/(?:v2\/)?proxy-stats\/(?:(persistent|non-persistent)\/([^/]+)\/([^/]+)\/([^/]+)\/)?stats$/;

/** Serves the `proxy-stats` routes of Pulsar's standalone WebSocket service. */
export class StatisticsRequests {
  readonly #sessions: TopicSessions;
  readonly #options: ResolvedGatewayOptions;

  /** `authorize` is called for each request, with `endpoint` undefined */
  constructor(sessions: TopicSessions, options: ResolvedGatewayOptions) {
    this.#sessions = sessions;
    this.#options = options;
  }

  /** Returns false, without responding, if this is not a statistics request. */
  handle(request: IncomingMessage, response: ServerResponse): boolean {
    const [path, query] = splitTarget(request.url);
    const [match, domain, tenant, namespace, topic = ""] = PATH.exec(path) ?? [];
    if (match === undefined || request.method !== "GET") return false;
    const credentials = readCredentials(request.headers, query);
    requireAuthorized({ request, credentials, endpoint: undefined }, this.#options).then(
      () => {
        if (domain === undefined) respond(response, 200, this.#sessions.all());
        else this.#respondWithTopic(response, `${domain}://${tenant}/${namespace}/${decode(topic)}`);
      },
      (error: unknown) => {
        const { status, reason } =
          error instanceof RefusedError ? error.refusal : { status: 500, reason: "internal error" };
        respond(response, status, { reason });
      },
    );
    return true;
  }

  #respondWithTopic(response: ServerResponse, topic: string): void {
    const found = this.#sessions.of(topic);
    if (found === undefined) respond(response, 404, { reason: "Topic does not exist" });
    else respond(response, 200, found);
  }
}

function respond(response: ServerResponse, status: number, body: object): void {
  // The application may have responded while `authorize` ran.
  if (response.headersSent) return;
  response.writeHead(status, {
    "content-type": "application/json",
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
  });
  response.end(JSON.stringify(body));
}

function decode(text: string): string {
  return unlessThrown(() => decodeURIComponent(text)) ?? text;
}
