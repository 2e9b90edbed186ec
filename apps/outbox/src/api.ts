import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import express from "express";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";
import { type Order, orderValidator } from "./topics.ts";

/** Stores an order and its event, and returns the HTTP status. The caller chooses the id, so a retry adds nothing. */
async function placeOrder(sql: PoolClient, order: Order): Promise<number> {
  const values = [order.id, order.cents];
  const inserted = await sql.query("INSERT INTO orders (id, cents) VALUES ($1, $2) ON CONFLICT DO NOTHING", values);
  if (inserted.rowCount === 0) {
    const same = await sql.query("SELECT 1 FROM orders WHERE id = $1 AND cents = $2", values);
    return same.rowCount === 1 ? 200 : 409;
  }
  await sql.query("INSERT INTO outbox (event) VALUES ($1)", [JSON.stringify(order)]);
  return 201;
}

/** Serves `POST /orders`. Returns a function that stops once the running requests are answered. */
export async function startApi(pool: Pool): Promise<() => Promise<void>> {
  // Otherwise Express sends stack traces to callers.
  const app = express().set("env", "production");
  app.post("/orders", express.json(), async (request, response) => {
    const order = orderValidator.safeParse(request.body);
    const status = order.success ? await transaction(pool, (sql) => placeOrder(sql, order.data)) : 400;
    // A busy keep-alive connection would hold up the shutdown.
    if (!server.listening) response.set("Connection", "close");
    response.sendStatus(status);
  });

  const { HOST = "127.0.0.1", PORT = "3000" } = process.env;
  const server = app.listen(Number(PORT), HOST);
  await once(server, "listening");
  console.log(`accepting orders at http://${HOST}:${(server.address() as AddressInfo).port}/orders`);
  return promisify(server.close.bind(server));
}
