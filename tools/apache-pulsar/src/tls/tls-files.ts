import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { LauncherError } from "../errors.ts";
import type { CertificatePem } from "./certificates.ts";

/** Paths of a certificate and its private key, both PEM. */
export interface KeyFiles {
  readonly certFile: string;
  readonly keyFile: string;
}

/** Paths of an instance's certificates and keys. */
export interface TlsFiles {
  /** The CA certificate that clients must trust. */
  readonly caFile: string;
  /** The broker's certificate. */
  readonly server: KeyFiles;
  /** Client certificates by common name. */
  readonly clients: Readonly<Record<string, KeyFiles>>;
}

export interface TlsFilesOptions {
  /** Host names and IP addresses in the server certificate. Default: `localhost`, `127.0.0.1`, `::1`. */
  readonly hostNames?: readonly string[] | undefined;
  /** Client common names, using only letters, digits, `.`, `_` and `-`. Default: `admin`, `client`. */
  readonly clients?: readonly string[] | undefined;
}

/** Generates CA, server and client certificates and writes them to a directory. */
export async function createTlsFiles(folder: string, options: TlsFilesOptions = {}): Promise<TlsFiles> {
  const clientNames = options.clients ?? ["admin", "client"];
  const wrong = clientNames.find((name) => !/^[\w.-]+$/u.test(name));
  if (wrong !== undefined) {
    throw new LauncherError(
      "INVALID_OPTION",
      `tls.clients must contain only letters, digits, ".", "_" and "-", was "${wrong}"`,
    );
  }
  await mkdir(folder, { recursive: true });
  const write = async (name: string, pem: CertificatePem): Promise<KeyFiles> => {
    const files = { certFile: join(folder, `${name}.pem`), keyFile: join(folder, `${name}-key.pem`) };
    await writeFile(files.certFile, pem.certificate);
    await writeFile(files.keyFile, pem.key, { mode: 0o600 });
    return files;
  };
  // Imported on demand: the X.509 library is slow to load and installs a global Reflect polyfill.
  const { createCertificateAuthority } = await import("./certificates.ts");
  const authority = await createCertificateAuthority();
  const caFile = join(folder, "ca.pem");
  await writeFile(caFile, authority.certificate);
  const server = await authority.issueServer(options.hostNames ?? ["localhost", "127.0.0.1", "::1"]);
  const clients = await Promise.all(
    clientNames.map(async (name) => [name, await write(`client-${name}`, await authority.issueClient(name))] as const),
  );
  return { caFile, server: await write("server", server), clients: Object.fromEntries(clients) };
}
