import { TlsAuthentication } from "@pulsewire/client";
import { requireParams } from "./required-params.ts";

/** Authenticates with a TLS client certificate and private key, both PEM files. */
export class AuthenticationTls extends TlsAuthentication {
  /** @throws Error if either path is missing */
  constructor(params: { certificatePath: string; privateKeyPath: string }) {
    const { certificatePath: cert, privateKeyPath: key } = requireParams(params, ["certificatePath", "privateKeyPath"]);
    super({ cert, key });
  }
}
