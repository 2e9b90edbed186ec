import type { KeySharedMeta } from "@pulsewire/protocol";
import type { StickyKeySource } from "@pulsewire/protocol/internal";

export interface KeyConsumer {
  readonly consumerName: string;
  readonly keySharedMeta: KeySharedMeta | undefined;
}

/** Maps keys to Key_Shared consumers. Hashes range from 0 to 65535. */
export interface StickyKeySelector<C extends KeyConsumer> {
  hashOf(source: StickyKeySource): number;
  /** Returns an existing consumer whose ranges conflict with this one's. @throws ServerFailure ConsumerAssignError */
  conflictWith(consumer: C): C | undefined;
  /** @throws ServerFailure ConsumerAssignError */
  add(consumer: C): void;
  remove(consumer: C): void;
  /** Returns undefined if the hash is unassigned. */
  select(hash: number): C | undefined;
  /** Returns a consumer's inclusive hash ranges. */
  rangesOf(consumer: C): readonly (readonly [number, number])[];
}
