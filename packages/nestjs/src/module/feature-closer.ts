import type { OnApplicationShutdown } from "@nestjs/common";

/** Closes a feature module's resources, since a user-supplied client may outlive the application. */
export class FeatureCloser implements OnApplicationShutdown {
  readonly #features: readonly AsyncDisposable[];

  constructor(features: readonly AsyncDisposable[]) {
    this.#features = features;
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.allSettled(this.#features.map((feature) => feature[Symbol.asyncDispose]()));
  }
}
