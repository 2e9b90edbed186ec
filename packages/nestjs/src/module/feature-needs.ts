import type { TopicDeclaration } from "@pulsewire/client";

/** A global symbol, because the module may come from another copy of the package. */
const FEATURE: unique symbol = Symbol.for("pulsewire.nestjs.feature");

/** Lists the topic of one `forFeature()` provider. */
export interface FeatureNeeds {
  readonly connection: string | undefined;
  list(): TopicDeclaration[];
}

/** Marks a provider's factory, which is all that Nest keeps of it in preview mode. */
export function withFeatureNeeds<F extends object>(factory: F, needs: FeatureNeeds): F {
  return Object.defineProperty(factory, FEATURE, { value: needs });
}

export function featureNeedsOf(factory: unknown): FeatureNeeds | undefined {
  return typeof factory === "function" ? Object.getOwnPropertyDescriptor(factory, FEATURE)?.value : undefined;
}
