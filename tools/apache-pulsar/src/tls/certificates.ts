// @peculiar/x509 needs the global Web Crypto types and a Reflect polyfill.
/// <reference lib="dom" />
import "reflect-metadata";
import { isIP } from "node:net";
import * as x509 from "@peculiar/x509";

const { subtle } = crypto;
const dayMs = 86_400_000;

/** Every client's TLS library supports RSA. */
const rsa = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256", modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1) };

/** A PEM-encoded certificate and its PKCS #8 private key. */
export interface CertificatePem {
  readonly certificate: string;
  readonly key: string;
}

/** An in-memory certificate authority. Its key is never written to disk. */
export interface CertificateAuthority {
  /** The PEM-encoded CA certificate. */
  readonly certificate: string;
  /** Issues a server certificate for these host names and IP addresses. */
  issueServer(hostNames: readonly string[]): Promise<CertificatePem>;
  /** Issues a client certificate. The broker uses the common name as the role. */
  issueClient(commonName: string): Promise<CertificatePem>;
}

/** Creates a CA (RSA 2048, X.509 v3) that is valid from yesterday for a year. */
export async function createCertificateAuthority(): Promise<CertificateAuthority> {
  const { keyCertSign, cRLSign, digitalSignature, keyEncipherment } = x509.KeyUsageFlags;
  const caKeys = await subtle.generateKey(rsa, false, ["sign", "verify"]);
  const common = {
    issuer: "CN=Pulsewire test authority",
    signingKey: caKeys.privateKey,
    notBefore: new Date(Date.now() - dayMs),
    notAfter: new Date(Date.now() + 365 * dayMs),
  };
  const ca = await x509.X509CertificateGenerator.create({
    ...common,
    subject: common.issuer,
    publicKey: caKeys.publicKey,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(keyCertSign | cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(caKeys.publicKey),
    ],
  });
  const issue = async (commonName: string, usage: string, ...extensions: x509.Extension[]): Promise<CertificatePem> => {
    const { publicKey, privateKey } = await subtle.generateKey(rsa, true, ["sign", "verify"]);
    const certificate = await x509.X509CertificateGenerator.create({
      ...common,
      subject: [{ CN: [commonName] }],
      publicKey,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(digitalSignature | keyEncipherment, true),
        await x509.AuthorityKeyIdentifierExtension.create(caKeys.publicKey),
        new x509.ExtendedKeyUsageExtension([usage]),
        ...extensions,
      ],
    });
    const key = x509.PemConverter.encode(await subtle.exportKey("pkcs8", privateKey), "PRIVATE KEY");
    return { certificate: `${certificate.toString()}\n`, key: `${key}\n` };
  };
  return {
    certificate: `${ca.toString()}\n`,
    issueServer: (hostNames) =>
      issue(
        hostNames[0] ?? "localhost",
        x509.ExtendedKeyUsage.serverAuth,
        new x509.SubjectAlternativeNameExtension(
          hostNames.map((value): x509.JsonGeneralName => ({ type: isIP(value) ? "ip" : "dns", value })),
        ),
      ),
    issueClient: (commonName) => issue(commonName, x509.ExtendedKeyUsage.clientAuth),
  };
}
