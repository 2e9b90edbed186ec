/** Applies separately to producers and consumers. */
export const MAX_PER_CONNECTION = 20_000;
