import { describe, expect, it, vi } from "vitest";
import type { WebSocket } from "ws";
import { checkInternals } from "../src/peer/ws-internals.ts";
import { PATHS, serveGateway } from "./served-gateway.ts";

const newLogger = () => ({ debug() {}, info() {}, warn: vi.fn(), error() {} });

describe("the private members of ws", () => {
  it("exist in the installed version, with and without compression", async () => {
    const logger = newLogger();
    const { connect } = await serveGateway({ logger });
    for (const perMessageDeflate of [true, false]) await connect(PATHS.producer, { perMessageDeflate });
    expect(logger.warn).not.toHaveBeenCalled();
  });

  it.each([
    ["the fragment count", { extensions: "", _receiver: {} }],
    ["decompress()", { extensions: "permessage-deflate", _receiver: { _numFragments: 0 } }],
  ])("cause one warning if %s is missing", (_, webSocket) => {
    const logger = newLogger();
    for (let i = 0; i < 2; i++) checkInternals(webSocket as unknown as WebSocket, logger);
    expect(logger.warn.mock.calls.map(([message]) => message)).toEqual([expect.stringContaining('"ws" lacks')]);
  });
});
