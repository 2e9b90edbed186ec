import { requiredPrefixOf } from "../../faults/missing-grant.ts";
import { GENERATED_NAME } from "../../hidden-options/receiving.ts";

/** The consumer options for a non-durable subscription whose name nothing else depends on. */
export function temporarySubscription(subscription: string): {
  readonly subscription: string;
  readonly subscriptionMode: "NonDurable";
} {
  const options = { subscription, subscriptionMode: "NonDurable", [GENERATED_NAME]: true } as const;
  return options;
}

/** The name of one consumer's subscription on the broker. */
export class SubscriptionName {
  /** Stays the same across reconnects, unless a broker refuses it. */
  current: string;
  readonly #base: string;
  readonly #client: { role: string | undefined } | undefined;

  /** @param client remembers the role, so that a client's later consumers are not refused first */
  constructor(
    {
      subscription,
      hasGeneratedName,
    }: { readonly subscription: string; readonly hasGeneratedName?: boolean | undefined },
    client: { role: string | undefined } = { role: undefined },
  ) {
    this.#base = subscription;
    this.#client = hasGeneratedName ? client : undefined;
    this.current = this.#withPrefix(this.#client?.role);
  }

  /** Calls `subscribe`, and once more if the broker demands a prefix for a generated name. */
  async subscribe(subscribe: (name: string) => Promise<unknown>): Promise<void> {
    try {
      await subscribe(this.current);
    } catch (error) {
      const role = requiredPrefixOf(error);
      if (role === undefined || this.#client === undefined) throw error;
      this.#client.role = role;
      this.current = this.#withPrefix(role);
      await subscribe(this.current);
    }
  }

  #withPrefix(role: string | undefined): string {
    return role === undefined ? this.#base : `${role}-${this.#base}`;
  }
}
