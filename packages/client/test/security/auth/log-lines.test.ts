import { inspect } from "node:util";
import { ServerError } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { PulsarClient } from "../../../src/client.ts";
import { TokenAuthentication } from "../../../src/security/auth/token-authentication.ts";
import { FakeBroker } from "../../connection/fake-broker.ts";
import { ManualClock, reactions } from "../../util/manual-clock.ts";

it("never logs credentials when authentication fails", async () => {
  const token = "eyJhbGciOiJub25lIn0.top-secret";
  const lines: string[] = [];
  const log = (...line: readonly unknown[]): void => void lines.push(inspect(line, { depth: 10 }));
  const logger: Logger = { debug: log, info: log, warn: log, error: log };
  const broker = new FakeBroker();
  const clock = new ManualClock();
  let calls = 0;
  const authentication = new TokenAuthentication(() => {
    calls += 1;
    if (calls > 1) throw new Error("the file is gone");
    return token;
  });
  const options = { serviceUrl: "pulsar://entry:6650", authentication, logger };
  const client = new PulsarClient(options, { clock, dialer: broker.dialer, random: () => 0 });
  broker.onCommand = (peer, { body }) => {
    const { requestId = 0 } = body as { requestId?: number };
    peer.send("ERROR", { requestId, error: ServerError.AuthenticationError, message: "expired" });
  };
  await expect(client.createProducer({ topic: "t" })).rejects.toMatchObject({ code: "AUTHENTICATION" });
  expect(Buffer.from(broker.peer.last("CONNECT").authData ?? []).toString()).toBe(token);
  broker.peer.send("AUTH_CHALLENGE", {
    challenge: { authMethodName: "token", authData: Buffer.from("PulsarAuthRefresh") },
  });
  await reactions();
  broker.peer.close(new Error("gone"));
  await client.close();
  expect(lines.length).toBeGreaterThan(2);
  for (const line of lines) expect(line).not.toContain("top-secret");
});
