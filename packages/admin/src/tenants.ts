import type { CallOptions } from "@pulsewire/client";
import { OptionReader } from "@pulsewire/client/internal";
import { isRecord } from "@pulsewire/protocol/internal";
import type { DeleteOptions } from "./options.ts";
import { invalidArgument, segment } from "./paths.ts";
import { forced, type WebService } from "./web-service.ts";

/** A tenant's settings. */
export interface TenantInfo {
  /** The clusters that the tenant's namespaces may use. */
  readonly allowedClusters: readonly string[];
  /** The roles that may manage the tenant. None by default; an update must list them if the tenant has any. */
  readonly adminRoles?: readonly string[] | undefined;
}

/** Tenant operations, available as `admin.tenants`. */
export class Tenants {
  readonly #service: WebService;

  /** @internal */
  constructor(service: WebService) {
    this.#service = service;
  }

  /** Returns the names of the tenants. */
  async getTenants(options?: CallOptions): Promise<string[]> {
    return await this.#service.json("GET", "/admin/v2/tenants", options);
  }

  /** Returns a tenant's settings. */
  async getTenantInfo(tenant: string, options?: CallOptions): Promise<TenantInfo> {
    return await this.#service.json("GET", tenantPath(tenant), options);
  }

  /** Creates a tenant. */
  async createTenant(tenant: string, info: TenantInfo, options?: CallOptions): Promise<void> {
    await this.#service.send("PUT", tenantPath(tenant), options, { body: { adminRoles: [], ...readInfo(info) } });
  }

  /** Replaces a tenant's settings. To remove its admin roles, pass `adminRoles: []`. */
  async updateTenant(tenant: string, info: TenantInfo, options?: CallOptions): Promise<void> {
    const [path, given] = [tenantPath(tenant), readInfo(info)];
    const call = this.#service.callOptions(options);
    if (given.adminRoles === undefined) {
      const { adminRoles = [] } = await this.getTenantInfo(tenant, call);
      const expected = `an array, because it replaces the roles ${adminRoles.join(", ")}; pass [] to remove them`;
      if (adminRoles.length > 0) throw invalidArgument("adminRoles", undefined, expected);
    }
    await this.#service.send("POST", path, call, { body: { adminRoles: [], ...given } });
  }

  /** Deletes a tenant that has no namespaces. `force` needs the broker's `forceDeleteTenantAllowed`. */
  async deleteTenant(tenant: string, options?: DeleteOptions): Promise<void> {
    await this.#service.send("DELETE", tenantPath(tenant), options, forced(options));
  }
}

/** The broker ignores a misspelled field, and empties a missing one. */
function readInfo(info: TenantInfo): TenantInfo {
  // A caller's own object may have unrelated fields, such as the tenant's name.
  const related = isRecord(info) ? Object.entries(info).filter(([name]) => /role|cluster|admin/i.test(name)) : [];
  const given = {
    ...Object.fromEntries(related),
    allowedClusters: info?.allowedClusters,
    adminRoles: info?.adminRoles,
  };
  const read = new OptionReader("tenant settings", given);
  const isNames = (value: unknown): value is string[] =>
    Array.isArray(value) && [...value].every((name) => typeof name === "string");
  const allowedClusters = read.required("allowedClusters", [], isNames, "an array of strings");
  const adminRoles = read.value("adminRoles", undefined, isNames, "an array of strings");
  read.finish();
  return adminRoles === undefined ? { allowedClusters } : { allowedClusters, adminRoles };
}

function tenantPath(tenant: string): string {
  return `/admin/v2/tenants/${segment("tenant", tenant)}`;
}
