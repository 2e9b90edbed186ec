import { BasicAuthentication } from "@pulsewire/client";
import { requireParams } from "./required-params.ts";

/** Authenticates with a username and password. */
export class AuthenticationBasic extends BasicAuthentication {
  /** @throws Error if either is missing */
  constructor(params: { username: string; password: string }) {
    const { username: userId, password } = requireParams(params, ["username", "password"]);
    super({ userId, password });
  }
}
