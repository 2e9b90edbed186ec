import "reflect-metadata";
import { Controller, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, Payload } from "@nestjs/microservices";
import type { PulsarClient } from "@pulsewire/client";
import { type PulsarContext, PulsarEvent, PulsarModule } from "@pulsewire/nestjs";
import { Pool } from "pg";
import { transaction } from "./database.ts";
import { queueUpdate } from "./order-state.ts";
import { type Order, ordersTopic } from "./topics.ts";

@Controller()
class BillingController {
  readonly #pool: Pool;

  constructor(@Inject(Pool) pool: Pool) {
    this.#pool = pool;
  }

  @PulsarEvent(ordersTopic, {
    // Stops taking events while the database is down.
    circuitBreaker: true,
    // A dead letter would be an order without a charge, so keep retrying.
    deadLetter: false,
  })
  async bill(@Payload() order: Order, @Ctx() context: PulsarContext): Promise<void> {
    const isNew = await transaction(this.#pool, async (sql) => {
      // If another instance is billing the same event, this waits until it commits or rolls back.
      const event = await sql.query("INSERT INTO billed_events (id) VALUES ($1) ON CONFLICT DO NOTHING", [context.id]);
      if (event.rowCount === 0) return false;
      await sql.query("INSERT INTO charges (order_id, cents) VALUES ($1, $2)", [order.id, order.cents]);
      await sql.query("UPDATE orders SET status = 'billed', version = version + 1 WHERE id = $1", [order.id]);
      await queueUpdate(sql, order.id);
      return true;
    });
    console.log(isNew ? `billed order ${order.id}` : `skipped a duplicate of order ${order.id}`);
  }
}

@Module({ controllers: [BillingController] })
class BillingModule {}

/** Bills each order. Returns a function that stops once the running handlers have finished. */
export async function startBilling(pool: Pool, client: PulsarClient): Promise<() => Promise<void>> {
  const app = await NestFactory.createMicroservice(
    {
      module: BillingModule,
      imports: [PulsarModule.forRoot({ client, server: { subscription: "billing" } })],
      providers: [{ provide: Pool, useValue: pool }],
    },
    { ...PulsarModule.microservice(), logger: ["warn", "error"] },
  );
  await app.listen();
  return () => app.close();
}
