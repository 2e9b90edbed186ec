import { type IncomingMessage, type Server, STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Logger, PulsarClient } from "@pulsewire/client";
import { type GatewayOptions, type Refusal, type SessionRequest, WebSocketGateway } from "@pulsewire/gateway";
import { type Decision, requireAllowed } from "../http/authorization.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { checkOptions, FUNCTION, integerFrom, TEXTS } from "../options/check-options.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";
import { mappedTarget } from "./mapped-target.ts";
import { type RequestedSession, requestedSessions } from "./requested-topics.ts";
import { SessionCounts } from "./session-counts.ts";

/** Options of the WebSocket API beside an application: those of the gateway, with another `authorize`, and some more. */
export interface WebSocketOptions extends Omit<GatewayOptions, "client" | "authorize" | "servesStatistics"> {
  /** Where the API is, instead of Pulsar's own `/ws`: `/pulsar` serves `/pulsar/v2/producer/...`. Default `/ws`. */
  readonly path?: string | undefined;
  /**
   * Decides about each session before anything is opened: `true` lets it, `false` is answered with 403, `{ status, reason }` as it says.
   * Consumers of a pattern are refused then, since their topics have no names yet. Default: everybody may do what the client may do.
   */
  readonly authorize?:
    | ((request: IncomingMessage, session: RequestedSession) => Decision | Promise<Decision>)
    | undefined;
  /**
   * Has clients use other topics than they name, e.g. those of their tenant: gets and gives full names, before `authorize` is asked about
   * the latter. Undefined is answered with 404, and consumers of a pattern are refused. Default: the topics that they name.
   */
  readonly mapTopic?: ((topic: string, request: IncomingMessage) => string | undefined) | undefined;
  /**
   * Origins of the pages that may open sessions, e.g. `https://shop.example`; those of others are refused with 403. Clients that are no browsers
   * name none and pass. Default all: then `authorize` must not go by cookies, which browsers send whatever page asks.
   */
  readonly origins?: readonly string[] | undefined;
  /** Sessions that each client may have at a time; more are refused with 429. Default: only `maxSessions` counts. At least 1. */
  readonly maxSessionsPerAddress?: number | undefined;
  /** Tells clients apart, for `maxSessionsPerAddress`. Default: by the address of their connection, which behind a proxy is the proxy's. */
  readonly clientAddress?: ((request: IncomingMessage) => string | undefined) | undefined;
}

/** What a gateway works with. */
export interface WebSocketParts {
  readonly client: PulsarClient;
  readonly lifecycle: Lifecycle;
  readonly logger: Logger;
}

const PATH = {
  expected: "a path that begins with /",
  accepts: (value: unknown) => typeof value === "string" && value.startsWith("/"),
};

/** How long others may take to answer an upgrade. */
const UNANSWERED_MS = 60_000;

/** Pulsar's WebSocket API on the server of an application, beside others that take upgrades. */
export class ExpressGateway {
  readonly #path: string;
  readonly #mapTopic: WebSocketOptions["mapTopic"];
  readonly #authorize: WebSocketOptions["authorize"];
  readonly #origins: ReadonlySet<string> | undefined;
  readonly #counts: SessionCounts;
  readonly #logger: Logger;
  readonly #gateway: WebSocketGateway;

  /** @throws InvalidConfigurationError */
  constructor(given: WebSocketOptions, { client, lifecycle, logger }: WebSocketParts) {
    const { path = "/ws", authorize, mapTopic, origins, maxSessionsPerAddress, clientAddress, ...options } = given;
    checkOptions(
      "websocket options",
      { path, authorize, mapTopic, origins, maxSessionsPerAddress, clientAddress },
      {
        path: PATH,
        authorize: FUNCTION,
        mapTopic: FUNCTION,
        origins: TEXTS,
        maxSessionsPerAddress: integerFrom(1),
        clientAddress: FUNCTION,
      },
    );
    this.#path = path.replace(/\/+$/, "");
    this.#mapTopic = mapTopic;
    this.#authorize = authorize;
    this.#origins = origins && new Set(origins);
    this.#counts = new SessionCounts(
      maxSessionsPerAddress ?? Number.POSITIVE_INFINITY,
      clientAddress ?? (({ socket }) => socket.remoteAddress),
    );
    this.#logger = logger;
    this.#gateway = new WebSocketGateway({
      logger,
      ...options,
      client,
      authorize: (session) => this.#decide(session),
    });
    lifecycle.add({ end: (timeoutMs) => this.#gateway.close({ timeoutMs }) });
  }

  /** Sessions that are open. */
  get sessions(): number {
    return this.#gateway.sessions;
  }

  /**
   * Takes the upgrades of a server that are for this API and leaves all others to whoever else listens for them; what nobody else can
   * take, or has answered after a minute, is answered with 404. The returned function undoes it.
   */
  attach(server: Server): () => void {
    const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
      if (this.handleUpgrade(request, socket, head)) return;
      if (server.listenerCount("upgrade") > 1) refuseUnlessAnswered(request.socket);
      else refuse(socket, 404);
    };
    server.on("upgrade", onUpgrade);
    return () => server.off("upgrade", onUpgrade);
  }

  /** Takes an upgrade that is for this API; false, and nothing has happened, for any other. */
  handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    const { url = "/" } = request;
    if (!url.startsWith(`${this.#path}/`)) return false;
    const rest = url.slice(this.#path.length);
    const target = this.#path.endsWith("/v2") ? `/ws/v2${rest}` : `/ws${rest}`;
    const mapTopic = this.#mapTopic;
    try {
      request.url = mapTopic === undefined ? target : mappedTarget(target, (topic) => mapTopic(topic, request));
    } catch (error) {
      const isProblem = HttpProblem.isHttpProblem(error);
      if (!isProblem) this.#logger.error("mapTopic threw", { error });
      refuse(socket, isProblem ? error.status : 500);
      return true;
    }
    this.#gateway.handleUpgrade(request, socket, head);
    // It has read its own address by now. By that, another gateway of the server would take the session for one of its own.
    request.url = url;
    return true;
  }

  async #decide({ endpoint, request }: SessionRequest): Promise<Refusal | undefined> {
    const { origin } = request.headers;
    if (origin !== undefined && this.#origins?.has(origin) === false) {
      return { status: 403, reason: "this page may not connect" };
    }
    if (!this.#counts.add(request)) return { status: 429, reason: "too many sessions of this client" };
    // The gateway refuses it by itself.
    if (endpoint === undefined) return undefined;
    try {
      const authorize = this.#authorize;
      for (const session of requestedSessions(endpoint, request)) {
        if (session.isOfPattern && (authorize !== undefined || this.#mapTopic !== undefined)) {
          return { status: 403, reason: "Name the topics: patterns are not served here." };
        }
        if (authorize !== undefined) requireAllowed(await authorize(request, session));
      }
      return undefined;
    } catch (error) {
      if (!HttpProblem.isHttpProblem(error)) throw error;
      return { status: error.status, reason: error.message };
    }
  }
}

/** The server has let go of the socket: one that nobody answers would stay open for as long as its client likes. */
function refuseUnlessAnswered(socket: Socket): void {
  const { bytesWritten } = socket;
  const timer = setTimeout(() => {
    if (socket.bytesWritten === bytesWritten) refuse(socket, 404);
  }, UNANSWERED_MS).unref();
  socket.once("close", () => clearTimeout(timer));
}

function refuse(socket: Duplex, status: number): void {
  socket.on("error", () => socket.destroy());
  const line = `HTTP/1.1 ${status} ${STATUS_CODES[status]}`;
  socket.end(`${line}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}
