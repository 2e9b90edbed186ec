import { isPageHidden, onPageEvent } from "../session/page-events.ts";

/**
 * Decides when a stream gives up its connection. Over HTTP/1.1, a site's tabs share six connections, even with the pages
 * in the back/forward cache.
 */
export class Pause {
  isActive = false;
  #hasLeft = false;
  #whenHidden = false;
  readonly #onChange: () => void;
  readonly #listeners = [
    onPageEvent("pagehide", () => this.#update(true)),
    onPageEvent("pageshow", () => this.#update(false)),
    onPageEvent("visibilitychange", () => this.#update()),
  ];

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** From now on, a hidden tab pauses too. */
  includeHidden(): void {
    this.#whenHidden = true;
    this.#update();
  }

  close(): void {
    for (const remove of this.#listeners) remove();
  }

  #update(hasLeft = this.#hasLeft): void {
    const wasActive = this.isActive;
    this.#hasLeft = hasLeft;
    this.isActive = hasLeft || (this.#whenHidden && isPageHidden());
    if (this.isActive !== wasActive) this.#onChange();
  }
}
