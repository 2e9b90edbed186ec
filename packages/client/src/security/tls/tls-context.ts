import type { ConnectionOptions, SecureContext } from "node:tls";
import { type Logger, reasonOf, silentLogger, untilAborted, warnOnce } from "@pulsewire/protocol/internal";
import { AuthenticationError } from "../../errors.ts";
import { reportFailedRenewal } from "../../faults/background-faults.ts";
import { crypto, net, tls as nodeTls, util } from "../../util/on-demand.cjs";
import { type PemSource, readPem } from "./pem-source.ts";
import type { TlsIdentity } from "./tls-identity.ts";
import type { TlsOptions } from "./tls-options.ts";

type GetIdentity = (() => TlsIdentity | Promise<TlsIdentity>) | undefined;

const NO_CERTIFICATE = "has no CERTIFICATE block; it may be a key or a signing request";
const DAMAGED_CERTIFICATE = "contains a truncated or damaged certificate";

/** Loaded certificates and keys. */
interface Material {
  readonly ca: readonly string[] | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly passphrase: string | undefined;
}

/**
 * Provides TLS settings for broker and HTTP connections. Certificates and keys are reloaded for each new connection;
 * open connections are unaffected. Secrets live in private fields so that logging the object does not reveal them.
 */
export class TlsContext {
  readonly #options: TlsOptions;
  readonly #getIdentity: GetIdentity;
  readonly #logger: Logger;
  #last: { readonly material: Material; readonly context: SecureContext } | undefined;

  /** `getIdentity` overrides the client certificate in the options. */
  constructor(
    options: TlsOptions,
    { getIdentity, logger = silentLogger }: { getIdentity?: GetIdentity; logger?: Logger } = {},
  ) {
    this.#options = options;
    this.#getIdentity = getIdentity;
    this.#logger = logger;
  }

  get ca(): TlsOptions["ca"] {
    return this.#options.ca;
  }

  /**
   * Returns Node's TLS options for a broker or proxy, verifying its certificate against `host`. Rejects with
   * AuthenticationError if the certificates cannot be loaded, or with the signal's reason.
   */
  async connectionOptions(host: string, signal: AbortSignal): Promise<ConnectionOptions> {
    const { servername = host, hostnameVerification, allowInsecureConnection, secureContext } = this.#options;
    const options: ConnectionOptions = {
      rejectUnauthorized: allowInsecureConnection !== true,
      secureContext: secureContext ?? (await this.#currentContext(signal)),
    };
    // SNI does not allow IP addresses.
    if (net().isIP(servername) === 0) options.servername = servername;
    else options.checkServerIdentity = (_host, certificate) => nodeTls().checkServerIdentity(servername, certificate);
    if (hostnameVerification === false) options.checkServerIdentity = () => undefined;
    return options;
  }

  async #currentContext(signal: AbortSignal): Promise<SecureContext> {
    try {
      const material = await untilAborted(signal, () => this.#read());
      if (this.#last !== undefined && util().isDeepStrictEqual(material, this.#last.material))
        return this.#last.context;
      const context = this.#create(material);
      this.#last = { material, context };
      return context;
    } catch (cause) {
      signal.throwIfAborted();
      const error = new AuthenticationError(`failed to load TLS certificates: ${reasonOf(cause)}`, { cause });
      if (this.#last === undefined) throw error;
      // The certificate and key may briefly mismatch during a rotation.
      reportFailedRenewal(this.#logger, "failed to reload TLS certificates, keeping the previous ones", { error });
      return this.#last.context;
    }
  }

  async #read(): Promise<Material> {
    const { ca } = this.#options;
    const identity = await (this.#getIdentity?.() ?? this.#options);
    const authorities = ca === undefined || isList(ca) ? ca : [ca];
    const [cert, key, ...trusted] = await Promise.all([
      readPart("cert", identity.cert),
      readPart("key", identity.key),
      ...(authorities ?? []).map((source) => readPart("tls.ca", source)),
    ]);
    return {
      ca: authorities === undefined ? undefined : trusted.filter((pem) => pem !== undefined),
      cert,
      key,
      passphrase: identity.passphrase,
    };
  }

  #create({ ca, cert, key, passphrase }: Material): SecureContext {
    const { minVersion = "TLSv1.2", maxVersion, ciphers } = this.#options;
    if (cert !== undefined && key !== undefined) checkIdentity(cert, key, passphrase);
    return nodeTls().createSecureContext({
      minVersion,
      ...(maxVersion === undefined ? {} : { maxVersion }),
      ...(ciphers === undefined ? {} : { ciphers }),
      ...(ca === undefined ? {} : { ca: this.#usableAuthorities(ca) }),
      ...(cert === undefined ? {} : { cert }),
      ...(key === undefined ? {} : { key }),
      ...(passphrase === undefined ? {} : { passphrase }),
    });
  }

  /** Node skips an invalid CA and those after it silently, and later blames the peer's certificate. */
  #usableAuthorities(ca: readonly string[]): string[] {
    const blocks = ca.flatMap(certificateBlocks);
    const usable = blocks.filter(isCertificate);
    if (usable.length === 0 && this.#options.allowInsecureConnection !== true) {
      throw new Error(`tls.ca ${blocks.length === 0 ? NO_CERTIFICATE : DAMAGED_CERTIFICATE}`);
    }
    if (usable.length < blocks.length) {
      warnOnce(this.#logger, "PULSEWIRE_INVALID_CA", `tls.ca ${DAMAGED_CERTIFICATE}, which is ignored`);
    }
    return usable;
  }
}

/** OpenSSL's own errors, such as "DECODER routines::unsupported", do not say which option is wrong. */
function checkIdentity(cert: string, key: string, passphrase: string | undefined): void {
  const chain = certificateBlocks(cert);
  if (chain.length === 0) throw new Error(`cert ${NO_CERTIFICATE}`);
  if (!chain.every(isCertificate)) throw new Error(`cert ${DAMAGED_CERTIFICATE}`);
  try {
    const { X509Certificate, createPrivateKey } = crypto();
    if (new X509Certificate(cert).checkPrivateKey(createPrivateKey({ key, passphrase: passphrase ?? "" }))) return;
  } catch (cause) {
    const isEncrypted = key.includes("ENCRYPTED");
    const problem = isEncrypted ? "is encrypted, and passphrase is missing or wrong" : "has no valid PRIVATE KEY block";
    throw new Error(`key ${problem}`, { cause });
  }
  throw new Error("key does not match the first certificate in cert");
}

function certificateBlocks(pem: string): string[] {
  return pem.split(/(?=-----BEGIN )/).filter((block) => /^.*CERTIFICATE-----/.test(block));
}

function isCertificate(block: string): boolean {
  try {
    return new (crypto().X509Certificate)(block).raw.length > 0;
  } catch {
    return false;
  }
}

/** Logs a warning if verification is disabled. */
export function warnIfInsecure(options: TlsOptions, logger: Logger): void {
  if (options.allowInsecureConnection === true) {
    logger.warn("INSECURE: tls.allowInsecureConnection accepts any certificate, so traffic can be intercepted");
  } else if (options.hostnameVerification === false) {
    logger.warn("tls.hostnameVerification is off: any trusted certificate can impersonate the broker");
  }
}

async function readPart(name: string, source: PemSource | undefined): Promise<string | undefined> {
  if (source === undefined) return undefined;
  try {
    return await readPem(source);
  } catch (cause) {
    throw new Error(`${name}: ${reasonOf(cause)}`, { cause });
  }
}

function isList(ca: PemSource | readonly PemSource[]): ca is readonly PemSource[] {
  return Array.isArray(ca);
}
