import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";

export interface TokenIssuerOptions {
  /** The only client that gets tokens. */
  readonly clientId: string;
  readonly clientSecret: string;
  /** Creates a token. The issuer reports `lifeMs` as `expires_in`. */
  readonly createToken: () => { readonly token: string; readonly lifeMs: number };
  /** Returns a status to fail a request with, "reset" to drop its connection, or "hang" to ignore it. */
  readonly fault?: ((method: string | undefined) => number | "reset" | "hang" | undefined) | undefined;
  /** Enables HTTPS. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
}

export interface TokenIssuer {
  /** The client's `issuerUrl`. */
  readonly url: string;
  /** Number of tokens issued. */
  readonly issued: number;
  close(): Promise<void>;
}

/** Starts an OAuth 2.0 issuer that supports the client credentials grant. */
export async function startTokenIssuer(options: TokenIssuerOptions): Promise<TokenIssuer> {
  const { clientId, clientSecret, createToken, tls } = options;
  const scheme = tls === undefined ? "http" : "https";
  let issued = 0;
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const send = (status: number, body: object): void => void response.writeHead(status).end(JSON.stringify(body));
    const fault = options.fault?.(request.method);
    if (fault === "hang") return;
    if (fault !== undefined) return fault === "reset" ? void response.destroy() : send(fault, {});
    if (request.url === "/.well-known/openid-configuration") {
      send(200, { issuer: url, token_endpoint: `${url}/token` });
      return;
    }
    let text = "";
    for await (const chunk of request) text += String(chunk);
    const form = new URLSearchParams(text);
    if (form.get("client_id") !== clientId || form.get("client_secret") !== clientSecret) {
      send(401, { error: "invalid_client" });
      return;
    }
    const { token, lifeMs } = createToken();
    issued += 1;
    send(200, { access_token: token, token_type: "Bearer", expires_in: Math.ceil(lifeMs / 1000) });
  };
  const onRequest = (request: IncomingMessage, response: ServerResponse): void => void answer(request, response);
  const server = tls === undefined ? createServer(onRequest) : createTlsServer(tls, onRequest);
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const url = `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    url,
    get issued() {
      return issued;
    },
    close: async () => {
      server.closeAllConnections();
      await new Promise<void>((resolve) => void server.close(() => resolve()));
    },
  };
}
