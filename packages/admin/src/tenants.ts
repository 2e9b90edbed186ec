import type { CallOptions } from "@pulsewire/client";
import type { DeleteOptions } from "./options.ts";
import { segment } from "./paths.ts";
import { forced, type WebService } from "./web-service.ts";

/** A tenant's settings. */
export interface TenantInfo {
  /** The clusters that the tenant's namespaces may use. */
  readonly allowedClusters: readonly string[];
  /** The roles that may manage the tenant. None by default. */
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
    await this.#service.send("PUT", tenantPath(tenant), options, {
      body: { ...info, adminRoles: info.adminRoles ?? [] },
    });
  }

  /** Replaces a tenant's settings. */
  async updateTenant(tenant: string, info: TenantInfo, options?: CallOptions): Promise<void> {
    await this.#service.send("POST", tenantPath(tenant), options, {
      body: { ...info, adminRoles: info.adminRoles ?? [] },
    });
  }

  /** Deletes a tenant that has no namespaces. `force` needs the broker's `forceDeleteTenantAllowed`. */
  async deleteTenant(tenant: string, options?: DeleteOptions): Promise<void> {
    await this.#service.send("DELETE", tenantPath(tenant), options, forced(options));
  }
}

function tenantPath(tenant: string): string {
  return `/admin/v2/tenants/${segment("tenant", tenant)}`;
}
