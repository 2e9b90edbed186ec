import { once } from "node:events";
import { connect } from "node:net";
import { orderOf } from "./channels/orders.ts";

const USERS = 1000;

/** Prepared once, because the load shares the cores with the server. */
const REQUESTS: readonly Buffer[] = Array.from({ length: USERS }, (_, id) => {
  const body = JSON.stringify(orderOf(id, USERS));
  const headers = `Host: localhost\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}`;
  return Buffer.from(`POST / HTTP/1.1\r\n${headers}\r\n\r\n${body}`);
});

/**
 * Keeps one request pending on each connection while `during` runs, then waits for the last responses. `during` gets a
 * list that grows by each response's latency in milliseconds. Rejects if a request fails.
 */
export async function withLoad<T>(
  url: string,
  connections: number,
  during: (latenciesMs: readonly number[]) => Promise<T>,
): Promise<T> {
  const { hostname: host, port } = new URL(url);
  const latenciesMs: number[] = [];
  let isStopping = false;
  let sent = 0;
  const keepSending = async (): Promise<void> => {
    const socket = connect({ host, port: Number(port), noDelay: true });
    let [response, sentAtMs] = ["", 0];
    const send = (): void => {
      [response, sentAtMs] = ["", performance.now()];
      socket.write(REQUESTS[sent++ % REQUESTS.length] ?? "");
    };
    socket.once("connect", send).on("data", (chunk: Buffer) => {
      response += chunk.toString("latin1");
      if (!isComplete(response)) return;
      if (!response.startsWith("HTTP/1.1 202")) return void socket.destroy(new Error(`request failed: ${response}`));
      latenciesMs.push(performance.now() - sentAtMs);
      if (isStopping) socket.destroy();
      else send();
    });
    await once(socket, "close");
    if (!isStopping) throw new Error(`${url} closed a connection`);
  };
  const sending = Array.from({ length: connections }, keepSending);
  const measuring = during(latenciesMs).finally(() => {
    isStopping = true;
  });
  const [result] = await Promise.all([measuring, ...sending]);
  return result;
}

function isComplete(response: string): boolean {
  const headersEnd = response.indexOf("\r\n\r\n");
  const [, length = 0] = /\r\nContent-Length: (\d+)/.exec(response) ?? [];
  return headersEnd >= 0 && response.length >= headersEnd + 4 + Number(length);
}
