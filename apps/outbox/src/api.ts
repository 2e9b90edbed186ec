import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import type { PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import express from "express";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";
import { ordersOf, queueUpdate } from "./order-state.ts";
import { customerOf, requireShownCustomer, signIn } from "./sign-in.ts";
import { type Order, orderValidator, updatesTopic } from "./topics.ts";

/** Stores an order and its events, and returns the HTTP status. The caller chooses the id, so a retry adds nothing. */
async function placeOrder(sql: PoolClient, order: Order, customer: string | undefined): Promise<number> {
  const values = [order.id, order.cents, customer];
  const inserted = await sql.query(
    "INSERT INTO orders (id, cents, customer, status) VALUES ($1, $2, $3, 'placed') ON CONFLICT DO NOTHING",
    values,
  );
  if (inserted.rowCount === 0) {
    const same = await sql.query(
      "SELECT 1 FROM orders WHERE id = $1 AND cents = $2 AND customer IS NOT DISTINCT FROM $3",
      values,
    );
    return same.rowCount === 1 ? 200 : 409;
  }
  await sql.query("INSERT INTO outbox (event) VALUES ($1)", [JSON.stringify(order)]);
  await queueUpdate(sql, order.id);
  return 201;
}

/** Serves `POST /orders` and the customers' page. Returns a function that stops once the running requests are answered. */
export async function startApi(pool: Pool, client: PulsarClient): Promise<() => Promise<void>> {
  const pulsar = createPulsar({ client });
  // Otherwise Express sends stack traces to callers.
  const app = express().set("env", "production");
  app.post("/orders", requireShownCustomer, express.json(), async (request, response) => {
    const order = orderValidator.safeParse(request.body);
    if (!order.success) {
      const problems = order.error.issues.map(({ path, message }) => `${path.join(".") || "body"}: ${message}\n`);
      response.status(400).type("text").send(problems.join(""));
      return;
    }
    try {
      response.sendStatus(await transaction(pool, (sql) => placeOrder(sql, order.data, customerOf(request))));
    } catch (error) {
      // The commit may have succeeded.
      console.error(`order ${order.data.id} was not confirmed: ${String(error)}`);
      response.status(500).type("text").send("Not confirmed. Try again with the same id.\n");
    }
  });
  app.get(
    "/my/orders",
    requireShownCustomer,
    pulsar.sse.shared({
      topic: updatesTopic,
      authorize: (request) => customerOf(request) !== undefined || { status: 401, reason: "Please sign in" },
      channels: { of: ({ value }) => value.customer, for: customerOf },
      snapshot: (_request, customers) => ordersOf(pool, customers),
      // Checks the sign-in again at least this often.
      maxAgeMs: 15 * 60_000,
    }),
  );
  app.post("/sign-in", express.urlencoded(), signIn);
  app.use(express.static(fileURLToPath(new URL("../page", import.meta.url))));

  const { HOST = "127.0.0.1", PORT = "3000" } = process.env;
  const server = app.listen(Number(PORT), HOST);
  await once(server, "listening").catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EADDRINUSE") throw error;
    console.error(
      `Port ${PORT} is in use. Stop the process using it, or choose another port: PORT=${Number(PORT) + 1}`,
    );
    process.exit(1);
  });
  const origin = `http://${HOST}:${(server.address() as AddressInfo).port}`;
  console.log(`accepting orders at ${origin}/orders`);
  console.log(`serving the page at ${origin}/`);
  // main.ts handles the signals.
  return pulsar.gracefulShutdown(server, { signals: [] });
}
