import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer, type TLSSocket } from "node:tls";
import { beforeAll, describe, expect, it } from "vitest";
import {
  type CertificateAuthority,
  type CertificatePem,
  createCertificateAuthority,
} from "../../src/tls/certificates.ts";

let authority: CertificateAuthority;
let server: CertificatePem;
beforeAll(async () => {
  authority = await createCertificateAuthority();
  server = await authority.issueServer(["localhost", "127.0.0.1", "::1"]);
});

describe("a server certificate", () => {
  it("lists all hosts and addresses and is signed by the CA", () => {
    const ca = new X509Certificate(authority.certificate);
    const certificate = new X509Certificate(server.certificate);
    expect(certificate.subjectAltName).toBe("DNS:localhost, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1");
    expect(certificate.checkIssued(ca)).toBe(true);
    expect(certificate.verify(ca.publicKey)).toBe(true);
    expect(certificate.ca).toBe(false);
    expect(ca.ca).toBe(true);
    expect(new Date(certificate.validFrom).getTime()).toBeLessThan(Date.now());
    expect(new Date(certificate.validTo).getTime()).toBeGreaterThan(Date.now());
  });

  it.each(["127.0.0.1", "::1", "2001:db8::8:800", "1:2:3:4:5:6:7:8"])("matches the address %s", async (address) => {
    const { certificate } = await authority.issueServer([address]);
    expect(new X509Certificate(certificate).checkIP(address)).toBe(address);
  });

  it("completes a mutual TLS handshake", async () => {
    const client = await authority.issueClient("admin");
    const listener = createServer({
      cert: server.certificate,
      key: server.key,
      ca: authority.certificate,
      requestCert: true,
      rejectUnauthorized: true,
    }).listen(0, "127.0.0.1");
    await once(listener, "listening");
    const { port } = listener.address() as AddressInfo;
    const accepted = once(listener, "secureConnection");
    const socket = connect({
      port,
      host: "127.0.0.1",
      ca: authority.certificate,
      cert: client.certificate,
      key: client.key,
    });
    await once(socket, "secureConnect");
    const [peer] = (await accepted) as [TLSSocket];
    expect(socket.authorized).toBe(true);
    expect(peer.getPeerCertificate().subject.CN).toBe("admin");
    socket.destroy();
    listener.close();
  });

  it("fails verification against another CA", async () => {
    const other = await createCertificateAuthority();
    expect(new X509Certificate(server.certificate).verify(new X509Certificate(other.certificate).publicKey)).toBe(
      false,
    );
  });
});
