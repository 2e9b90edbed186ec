import type { Server } from "node:http";
import type { Http2SecureServer, Http2Server } from "node:http2";

/** An HTTP/1.1 or HTTP/2 server. */
export type HttpServer = Server | Http2Server | Http2SecureServer;
