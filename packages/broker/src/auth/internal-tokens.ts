import { randomBytes } from "node:crypto";

/** Random per-role tokens that never leave this process. */
export class InternalTokens {
  readonly #byRole: Map<string, string> = new Map();
  readonly #roles: Map<string, string> = new Map();

  /** Returns the role's token, creating it on first use. */
  of(role: string): string {
    const known = this.#byRole.get(role);
    if (known !== undefined) return known;
    const token = randomBytes(32).toString("hex");
    this.#byRole.set(role, token);
    this.#roles.set(token, role);
    return token;
  }

  roleOf(token: string): string | undefined {
    return this.#roles.get(token);
  }
}
