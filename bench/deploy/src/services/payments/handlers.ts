import { Controller, Inject } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { PulsarClientProxy, type PulsarContext, PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import type { TopicDefinition, ValueOf } from "@pulsewire/protocol/topics";
import { finalize, interval, type Observable } from "rxjs";
import type { PaymentKey, Update } from "../contract.ts";
import { append, store } from "../store.ts";
import { fee, payments, progress, receipts } from "./definitions.ts";

export const checkRoutes: readonly TopicDefinition[] = [receipts];

@Controller()
export class PaymentHandlers {
  readonly #proxy: PulsarClientProxy;

  constructor(@Inject(PulsarClientProxy) proxy: PulsarClientProxy) {
    this.#proxy = proxy;
  }

  @PulsarEvent(payments, { transactional: true })
  async onPayment(@Payload() { key }: Update, @Ctx() context: PulsarContext): Promise<void> {
    const receipt = { key, version: context.getAttempt() };
    await store("payments", receipt, async () => {
      await this.#proxy.publishTo(receipts, receipt);
      if (key === ("aborted-once" satisfies PaymentKey) && receipt.version === 1) throw new Error("the bank is busy");
    });
  }

  @PulsarRequest(fee)
  fee(@Payload() { key }: ValueOf<typeof fee>): string {
    return `fee of ${key}`;
  }

  @PulsarRequest(progress)
  progress(@Payload() { key }: ValueOf<typeof progress>): Observable<number> {
    append("payments.progress", { key, version: 1 }, "started");
    return interval(100).pipe(finalize(() => append("payments.progress", { key, version: 1 }, "written")));
  }
}
