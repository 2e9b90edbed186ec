import type { Allowance } from "./allowances.ts";

/** Says which allowances apply. */
export type Reasons = { readonly [Name in Allowance]?: boolean | undefined };

/** A message has a number, and counts once however often it is checked. Each other subject counts separately. */
export type Subject = object;

const keyOf = (subject: Subject): unknown => ("n" in subject ? subject.n : subject);

/** The messages or calls that had an allowance in one run. */
export interface Usage {
  readonly granted: Set<unknown>;
  /** A check would have failed without allowances, and this one applied. */
  readonly used: Set<unknown>;
  /** As `used`, and no other allowance applied. */
  readonly needed: Set<unknown>;
}

/** A message's part in the figures on repeats. */
export interface Delivered {
  readonly wasAllowedToRepeat: boolean;
  readonly mayStillRepeat: boolean;
  readonly hasRepeated: boolean;
}

/** Grants the allowances of one run, and counts them. */
export class Ledger {
  readonly usage: Map<Allowance, Usage> = new Map();
  /** Set when the run has passed. */
  result: { readonly kind: "programs" | "deployments"; readonly delivered: readonly Delivered[] } | undefined;
  readonly #withheld: Allowance | undefined;

  /** @param withheld is never granted, which shows whether the run needs it */
  constructor(withheld?: Allowance) {
    this.#withheld = withheld;
  }

  /** Returns the allowances that apply. */
  grant(subject: Subject, reasons: Reasons): Allowance[] {
    const names = (Object.keys(reasons) as Allowance[]).filter((name) => reasons[name] && name !== this.#withheld);
    for (const name of names) this.#usageOf(name).granted.add(keyOf(subject));
    return names;
  }

  /** Whether any of the allowances applies. Use it where the model skips a check, and so cannot count their use. */
  grants(subject: Subject, reasons: Reasons): boolean {
    return this.grant(subject, reasons).length > 0;
  }

  /** Returns whether a check passes: because the guarantee holds, or because an allowance applies. */
  passes(subject: Subject, holds: boolean, reasons: Reasons): boolean {
    const names = this.grant(subject, reasons);
    for (const name of holds ? [] : names) {
      this.#usageOf(name).used.add(keyOf(subject));
      if (names.length === 1) this.#usageOf(name).needed.add(keyOf(subject));
    }
    return holds || names.length > 0;
  }

  #usageOf(name: Allowance): Usage {
    const usage = this.usage.get(name) ?? { granted: new Set(), used: new Set(), needed: new Set() };
    this.usage.set(name, usage);
    return usage;
  }
}

/** The allowances that a message holds for a later check. */
export class Grants {
  /** Whether it has ever held one. */
  wasGranted = false;
  readonly #ledger: Ledger;
  readonly #subject: Subject;
  readonly #names = new Set<Allowance>();

  constructor(ledger: Ledger, subject: Subject) {
    this.#ledger = ledger;
    this.#subject = subject;
  }

  get isGranted(): boolean {
    return this.#names.size > 0;
  }

  get reasons(): Reasons {
    return Object.fromEntries([...this.#names].map((name) => [name, true]));
  }

  add(reasons: Reasons): void {
    for (const name of this.#ledger.grant(this.#subject, reasons)) this.#names.add(name);
    this.wasGranted ||= this.isGranted;
  }

  clear(): void {
    this.#names.clear();
  }

  /** Like {@link Ledger.passes}, with the allowances that it holds and any `others`. */
  passes(holds: boolean, others: Reasons = {}): boolean {
    return this.#ledger.passes(this.#subject, holds, { ...others, ...this.reasons });
  }
}
