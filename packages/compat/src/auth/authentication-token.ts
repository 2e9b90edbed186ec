import { TokenAuthentication } from "@pulsewire/client";
import { requireParams } from "./required-params.ts";

/** Authenticates with a token, or with a token supplier that is called on each connect and refresh. */
export class AuthenticationToken extends TokenAuthentication {
  /** @throws Error if the token is missing */
  constructor(params: { token: string | (() => string) | (() => Promise<string>) }) {
    const { token } = requireParams(params);
    if (typeof token !== "string" && typeof token !== "function") throw new Error("Missing required parameter");
    super(token);
  }
}
