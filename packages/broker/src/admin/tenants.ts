import type { TenantInfo } from "../catalog/catalog.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { httpError } from "./http-errors.ts";
import { type AdminRequest, json, NO_CONTENT } from "./http-exchange.ts";
import { asStrings, flag, readOptionalObject } from "./request-body.ts";
import type { Route } from "./router.ts";

const TENANT_NAME = /^[-=:.\w]+$/;

/** `/admin/v2/tenants`. */
export function tenantRoutes({ catalog, config }: Pick<BrokerCore, "catalog" | "config">): Route[] {
  const pattern = "/admin/v2/tenants/:tenant";
  const readInfo = (request: AdminRequest): TenantInfo => {
    const body = readOptionalObject(request);
    if (body === undefined) throw httpError(412, "TenantInfo is null");
    const adminRoles = body["adminRoles"] ?? [];
    const allowedClusters = body["allowedClusters"] ?? [];
    const info = {
      adminRoles: asStrings(adminRoles, "adminRoles"),
      allowedClusters: asStrings(allowedClusters, "allowedClusters"),
    };
    if (info.allowedClusters.length === 0 || info.allowedClusters.includes("")) {
      throw httpError(412, "Clusters cannot be empty or blank");
    }
    if (info.allowedClusters.some((cluster) => cluster !== config.clusterName)) {
      throw httpError(412, "Clusters do not exist");
    }
    return info;
  };
  return [
    { method: "GET", pattern: "/admin/v2/tenants", access: "superuser", handle: () => json(catalog.tenants()) },
    {
      method: "GET",
      pattern,
      access: "tenant-admin",
      handle: (request) => {
        const info = catalog.tenant(request.param("tenant"));
        if (info === undefined) throw httpError(404, "Tenant does not exist");
        return json({ adminRoles: info.adminRoles, allowedClusters: info.allowedClusters });
      },
    },
    {
      method: "PUT",
      pattern,
      access: "superuser",
      handle: (request) => {
        const name = request.param("tenant");
        if (!TENANT_NAME.test(name)) throw httpError(412, "Tenant name is not valid");
        const info = readInfo(request);
        if (catalog.tenant(name) !== undefined) throw httpError(409, "Tenant already exist");
        catalog.putTenant(name, info);
        return NO_CONTENT;
      },
    },
    {
      method: "POST",
      pattern,
      access: "superuser",
      handle: (request) => {
        const name = request.param("tenant");
        const info = readInfo(request);
        if (catalog.tenant(name) === undefined) throw httpError(404, `Tenant ${name} not found`);
        catalog.putTenant(name, info);
        return NO_CONTENT;
      },
    },
    {
      method: "DELETE",
      pattern,
      access: "superuser",
      handle: (request) => {
        if (flag(request, "force")) throw httpError(405, "Broker doesn't allow forced deletion of tenants");
        catalog.deleteTenant(request.param("tenant"));
        return NO_CONTENT;
      },
    },
  ];
}
