import { ProtocolError } from "../errors.ts";

/** Pulsar's rule for tenant, cluster and namespace names. */
const ENTITY = /^[-=:.\w]+$/;

/** An immutable namespace name: `tenant/namespace`, or the legacy `tenant/cluster/namespace`. */
export class NamespaceName {
  readonly tenant: string;
  /** Set only for legacy (v1) names. */
  readonly cluster: string | undefined;
  /** The name without the tenant and cluster. */
  readonly localName: string;

  private constructor(tenant: string, cluster: string | undefined, localName: string) {
    this.tenant = tenant;
    this.cluster = cluster;
    this.localName = localName;
  }

  /** @throws ProtocolError `INVALID_TOPIC_NAME` if a part is invalid */
  static of(tenant: string, localName: string, cluster?: string): NamespaceName {
    checkEntity("tenant", tenant);
    if (cluster !== undefined) checkEntity("cluster", cluster);
    checkEntity("namespace", localName);
    return new NamespaceName(tenant, cluster, localName);
  }

  /** @throws ProtocolError `INVALID_TOPIC_NAME` */
  static parse(text: string): NamespaceName {
    const parts = text.split("/");
    const [first = "", second = "", third] = parts;
    if (parts.length === 2) return NamespaceName.of(first, second);
    if (parts.length === 3 && third !== undefined) return NamespaceName.of(first, third, second);
    throw new ProtocolError("INVALID_TOPIC_NAME", `namespace must be tenant/namespace, got ${JSON.stringify(text)}`);
  }

  equals(other: NamespaceName): boolean {
    return this.toString() === other.toString();
  }

  /** Returns the form accepted by {@link NamespaceName.parse}. */
  toString(): string {
    return [this.tenant, this.cluster, this.localName].filter((part) => part !== undefined).join("/");
  }
}

function checkEntity(what: string, name: string): void {
  if (!ENTITY.test(name)) {
    throw new ProtocolError(
      "INVALID_TOPIC_NAME",
      `${what} must consist of letters, digits and - = : . _, got ${JSON.stringify(name)}`,
    );
  }
}
