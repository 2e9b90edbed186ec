import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { eventually } from "../suite/eventually.ts";
import { Placeholders } from "./placeholders.ts";
import { RecordedSession } from "./recorded-session.ts";
import type { HttpStep, SessionStep, Step, Transcript } from "./transcript.ts";

/** Long enough for a loaded machine, so a timeout means that the service deviates from the transcript. */
const TIMEOUT_MS = 30_000;

/** The service to replay a transcript against. Both URLs are `http://host:port`. */
export interface WebSocketService {
  /** Serves the WebSocket API. */
  readonly url: string;
  /** Serves the admin REST API. */
  readonly adminUrl: string;
}

/**
 * Replays the client side of a transcript and rejects if the service responds differently. Error messages are not
 * compared. Where Apache Pulsar drops the connection (1006), a close frame with a specific code is also accepted.
 */
export async function replay({ steps }: Transcript, service: WebSocketService): Promise<void> {
  const player = new Player(service);
  try {
    for (const [index, step] of steps.entries()) {
      try {
        await player.play(step);
      } catch (cause) {
        const message = cause instanceof Error ? cause.message : String(cause);
        throw new Error(`step ${index + 1}, ${JSON.stringify(step).slice(0, 200)}: ${message}`, { cause });
      }
    }
  } finally {
    player.end();
  }
}

class Player {
  readonly #service: WebSocketService;
  readonly #texts: Placeholders = new Placeholders();
  readonly #sessions: Map<string, RecordedSession> = new Map();
  readonly #all: RecordedSession[] = [];
  /** The time of the last send, plus the delays since. A message may be read late, so no delay counts from there. */
  #earliestMs = 0;

  constructor(service: WebSocketService) {
    this.#service = service;
  }

  async play(step: Step): Promise<void> {
    if ("wait" in step) await setTimeout(step.wait);
    else if ("dropAll" in step) this.end();
    else if ("http" in step) {
      if (step.http.method === "GET") await eventually(() => this.#request(step), TIMEOUT_MS);
      else await this.#request(step);
    } else if ("connect" in step) await this.#connect(step);
    else await this.#continue(this.#session(step.on), step);
  }

  end(): void {
    for (const { webSocket } of this.#all) webSocket.terminate();
  }

  async #connect(step: Extract<SessionStep, { readonly connect: string }>): Promise<void> {
    const { upgrade = 0, extensions, clientSees, subprotocol } = step;
    // Retry on 409: the service releases a previous session's resources only after it notices the close.
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      const session = this.#open(step);
      const { status, body } = await session.answer;
      if (upgrade === 101 && status === 409 && performance.now() < deadline) {
        await setTimeout(100);
        continue;
      }
      if (status !== upgrade) throw new Error(`unexpected upgrade status ${status}: ${body.slice(0, 500)}`);
      if (subprotocol !== undefined) this.#compare(clientSees, `error ${body}`);
      if (extensions !== undefined) this.#compare(extensions, session.webSocket.extensions);
      this.#sessions.set(step.on, session);
      return;
    }
  }

  #open({
    connect,
    headers = {},
    offer,
    subprotocol,
  }: Extract<SessionStep, { readonly connect: string }>): RecordedSession {
    const path = this.#texts.fill(connect).replace(/(?<=[?&]messageId=)[^&%]*/u, encodeURIComponent);
    const session = new RecordedSession(
      new URL(path, this.#service.url).href.replace(/^http/u, "ws"),
      subprotocol === undefined ? [] : [subprotocol],
      { headers: this.#texts.fill(headers), perMessageDeflate: offer !== "" },
    );
    this.#all.push(session);
    return session;
  }

  async #continue(session: RecordedSession, step: Exclude<SessionStep, { readonly connect: string }>): Promise<void> {
    const { webSocket } = session;
    if ("send" in step) {
      this.#earliestMs = performance.now();
      webSocket.send(JSON.stringify(this.#texts.fill(step.send)));
    } else if ("sendText" in step) webSocket.send(this.#texts.fill(step.sendText));
    else if ("sendBinary" in step) webSocket.send(Buffer.from(step.sendBinary));
    else if ("sendFragments" in step) {
      const last = step.sendFragments.length - 1;
      for (const [index, part] of step.sendFragments.entries()) webSocket.send(part, { fin: index === last });
    } else if ("recv" in step) await this.#receive(session, step.recv, step.within?.[0]);
    else if ("silent" in step) {
      const text = await session.next(step.silent);
      if (text !== undefined) throw new Error(`expected no message, got ${text}`);
    } else if ("ping" in step) {
      const pong = once(webSocket, "pong");
      webSocket.ping(step.ping);
      this.#compare(step.pong, String((await pong)[0]));
    } else if (step.close.by === "client") {
      webSocket.close(step.close.code, step.close.reason);
      this.#compare(step.answered ?? step.close.code, (await session.ended).code);
    } else {
      const { code } = await session.ended;
      if (step.close.code !== 1006 || code < 1007) this.#compare(step.close.code, code);
    }
  }

  async #receive(session: RecordedSession, expected: unknown, delayMs = 0): Promise<void> {
    const start = performance.now();
    let text = await session.next(TIMEOUT_MS);
    // The broker reports the end of a topic asynchronously, so poll for it.
    while (isEndOfTopic(expected) && text === '{"endOfTopic":false}' && performance.now() - start < TIMEOUT_MS) {
      session.webSocket.send('{"type":"isEndOfTopic"}');
      text = await session.next(TIMEOUT_MS);
    }
    if (text === undefined) throw new Error(`timed out after ${TIMEOUT_MS} ms waiting for a message`);
    const actual: unknown = JSON.parse(text);
    this.#compare(withoutErrorMessage(expected), withoutErrorMessage(actual));
    this.#earliestMs += delayMs;
    const earlyMs = this.#earliestMs - performance.now();
    if (earlyMs > 0) throw new Error(`the message arrived ${earlyMs} ms too early`);
  }

  async #request({ http, status, reply, pick, unordered }: HttpStep): Promise<void> {
    const { method, path, body } = this.#texts.fill(http);
    const { url, adminUrl } = this.#service;
    const response = await fetch(new URL(path, /^\/ws\/|\/proxy-stats\//u.test(path) ? url : adminUrl), {
      method,
      ...(body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) }),
      ...(body === undefined ? {} : { headers: { "content-type": "application/json" } }),
    });
    const text = await response.text();
    if (response.status !== status) throw new Error(`unexpected status ${response.status}: ${text.slice(0, 200)}`);
    if (reply === undefined || reply === "<html error page>") return;
    let actual: unknown = JSON.parse(text);
    for (const name of pick?.split(".") ?? []) actual = memberOf(actual, this.#texts.fill(name));
    const members = Object.keys(reply as object);
    if (pick !== undefined) actual = Object.fromEntries(members.map((name) => [name, memberOf(actual, name)]));
    this.#compare(reply, actual, unordered);
  }

  #compare(expected: unknown, actual: unknown, isUnordered?: boolean): void {
    const difference = this.#texts.difference(expected, actual, isUnordered);
    if (difference !== undefined) throw new Error(difference);
  }

  #session(name: string): RecordedSession {
    const session = this.#sessions.get(name);
    if (session === undefined) throw new Error(`unknown session "${name}"`);
    return session;
  }
}

function memberOf(value: unknown, name: string): unknown {
  return typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
}

function isEndOfTopic(expected: unknown): boolean {
  return memberOf(expected, "endOfTopic") === true;
}

/** Error messages come from a parser or the JVM, so only their presence is compared. */
function withoutErrorMessage(value: unknown): unknown {
  return typeof value === "object" && value !== null && "errorMsg" in value ? { ...value, errorMsg: "" } : value;
}
