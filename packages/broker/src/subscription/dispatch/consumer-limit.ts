import { ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../../server-failure.ts";
import type { Topic } from "../../topic/topic.ts";
import type { SubscriptionCore } from "./dispatch-source.ts";

/** @throws ServerFailure ConsumerBusy if the subscription has reached its consumer limit */
export function checkConsumerLimit(
  host: { readonly core: Pick<SubscriptionCore, "catalog">; readonly topic: Pick<Topic, "name"> },
  consumers: number,
): void {
  const limit = host.core.catalog.policiesOf(host.topic.name).maxConsumersPerSubscription ?? 0;
  if (limit > 0 && consumers >= limit) {
    throw new ServerFailure(ServerError.ConsumerBusy, "Subscription reached max consumers limit");
  }
}
