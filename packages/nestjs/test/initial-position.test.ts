import { Logger } from "@nestjs/common";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { PulsarServer } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";
import { listen } from "./support.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

it.for([undefined, "Latest", "Earliest"] as const)(
  "logs the subscriptions that skip earlier events by default (server's position: %s)",
  async (position, test) => {
    const log = vi.spyOn(Logger.prototype, "log");
    const server = new PulsarServer({
      client: pulsar.client,
      subscription: "s",
      subscriptionInitialPosition: position,
    });
    test.onTestFinished(() => log.mockRestore());
    test.onTestFinished(() => server.close());
    const handler = async (): Promise<void> => {};
    server.addHandler("orders", handler, true);
    server.addHandler("chosen", handler, true, { subscriptionInitialPosition: "Latest" });
    server.addHandler("broadcast", handler, true, { broadcast: true });
    server.addHandler("non-persistent://public/default/ticks", handler, true);
    server.addHandler("requests", handler);
    await listen(server);
    const line = expect.stringContaining('skips earlier events ("s" on persistent://public/default/orders):');
    expect(log.mock.calls).toEqual(position === undefined ? [[line]] : []);
  },
);
