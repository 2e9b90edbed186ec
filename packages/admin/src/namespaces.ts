import type { CallOptions } from "@pulsewire/client";
import { checkField } from "./numbers.ts";
import type { DeleteOptions } from "./options.ts";
import { checkInteger, invalidArgument, namespacePath, segment } from "./paths.ts";
import type {
  AuthAction,
  BacklogQuota,
  BacklogQuotaMap,
  BacklogQuotaType,
  Permissions,
  Policies,
  RetentionPolicies,
} from "./policies.ts";
import { forced, type WebService } from "./web-service.ts";

/** Options for creating a namespace. */
export interface CreateNamespaceOptions extends CallOptions {
  /** The initial policies. None by default. */
  readonly policies?: Policies | undefined;
}

/** Options for setting or removing a backlog quota. */
export interface BacklogQuotaOptions extends CallOptions {
  /** Default `destination_storage`. */
  readonly type?: BacklogQuotaType | undefined;
}

/**
 * Namespace operations, available as `admin.namespaces`. Names have the form `tenant/namespace`. A policy that is not
 * set reads as undefined, and the broker's default applies.
 */
export class Namespaces {
  readonly #service: WebService;

  /** @internal */
  constructor(service: WebService) {
    this.#service = service;
  }

  /** Returns the full names of a tenant's namespaces. */
  async getNamespaces(tenant: string, options?: CallOptions): Promise<string[]> {
    return await this.#service.json("GET", `/admin/v2/namespaces/${segment("tenant", tenant)}`, options);
  }

  /** Creates a namespace in an existing tenant. */
  async createNamespace(namespace: string, options?: CreateNamespaceOptions): Promise<void> {
    const policies = options?.policies;
    if (policies?.retention_policies) checkRetention(policies.retention_policies);
    const quotas = Object.entries(policies?.backlog_quota_map ?? {}).map(([type, quota]) => [type, quotaJson(quota)]);
    const body = quotas.length === 0 ? policies : { ...policies, backlog_quota_map: Object.fromEntries(quotas) };
    await this.#service.send("PUT", namespacePath(namespace), options, { body, takes: ["policies"] });
  }

  /** Deletes a namespace that has no topics. `force` needs the broker's `forceDeleteNamespaceAllowed`. */
  async deleteNamespace(namespace: string, options?: DeleteOptions): Promise<void> {
    await this.#service.send("DELETE", namespacePath(namespace), options, forced(options));
  }

  /** Closes the namespace's topics on their brokers. Clients reconnect. */
  async unload(namespace: string, options?: CallOptions): Promise<void> {
    await this.#service.send("PUT", `${namespacePath(namespace)}/unload`, options);
  }

  /** Returns all of a namespace's policies. */
  async getPolicies(namespace: string, options?: CallOptions): Promise<Policies> {
    return await this.#service.json("GET", namespacePath(namespace), options);
  }

  /** Returns how long acknowledged messages are kept. */
  async getRetention(namespace: string, options?: CallOptions): Promise<RetentionPolicies | undefined> {
    return await this.#service.policy(`${namespacePath(namespace)}/retention`, options);
  }

  /** Sets how long acknowledged messages are kept. */
  async setRetention(namespace: string, retention: RetentionPolicies, options?: CallOptions): Promise<void> {
    checkRetention(retention);
    await this.#service.send("POST", `${namespacePath(namespace)}/retention`, options, { body: retention });
  }

  /** Removes the retention policy. */
  async removeRetention(namespace: string, options?: CallOptions): Promise<void> {
    await this.#service.send("DELETE", `${namespacePath(namespace)}/retention`, options);
  }

  /** Returns the time to live of unacknowledged messages, in seconds. */
  async getNamespaceMessageTTL(namespace: string, options?: CallOptions): Promise<number | undefined> {
    return await this.#service.policy(`${namespacePath(namespace)}/messageTTL`, options);
  }

  /** Sets the time to live of unacknowledged messages. 0 means that they never expire. */
  async setNamespaceMessageTTL(namespace: string, seconds: number, options?: CallOptions): Promise<void> {
    const body = checkInteger("seconds", seconds, 32);
    await this.#service.send("POST", `${namespacePath(namespace)}/messageTTL`, options, { body });
  }

  /** Removes the time to live. */
  async removeNamespaceMessageTTL(namespace: string, options?: CallOptions): Promise<void> {
    await this.#service.send("DELETE", `${namespacePath(namespace)}/messageTTL`, options);
  }

  /** Returns whether deduplication is enabled. */
  async getDeduplicationStatus(namespace: string, options?: CallOptions): Promise<boolean | undefined> {
    return await this.#service.policy(`${namespacePath(namespace)}/deduplication`, options);
  }

  /** Enables or disables deduplication. */
  async setDeduplicationStatus(namespace: string, enabled: boolean, options?: CallOptions): Promise<void> {
    // An empty body would remove the policy.
    if (typeof enabled !== "boolean") throw invalidArgument("enabled", enabled, "a boolean");
    await this.#service.send("POST", `${namespacePath(namespace)}/deduplication`, options, { body: enabled });
  }

  /** Removes the deduplication policy. */
  async removeDeduplicationStatus(namespace: string, options?: CallOptions): Promise<void> {
    await this.#service.send("DELETE", `${namespacePath(namespace)}/deduplication`, options);
  }

  /** Returns the backlog quotas. */
  async getBacklogQuotaMap(namespace: string, options?: CallOptions): Promise<BacklogQuotaMap> {
    return await this.#service.json("GET", `${namespacePath(namespace)}/backlogQuotaMap`, options);
  }

  /** Sets a backlog quota. */
  async setBacklogQuota(namespace: string, quota: BacklogQuota, options?: BacklogQuotaOptions): Promise<void> {
    const query = { backlogQuotaType: options?.type };
    const body = quotaJson(quota);
    await this.#service.send("POST", `${namespacePath(namespace)}/backlogQuota`, options, {
      query,
      body,
      takes: ["type"],
    });
  }

  /** Removes a backlog quota. */
  async removeBacklogQuota(namespace: string, options?: BacklogQuotaOptions): Promise<void> {
    const query = { backlogQuotaType: options?.type };
    await this.#service.send("DELETE", `${namespacePath(namespace)}/backlogQuota`, options, { query, takes: ["type"] });
  }

  /** Returns the permissions granted on the namespace. */
  async getPermissions(namespace: string, options?: CallOptions): Promise<Permissions> {
    return await this.#service.json("GET", `${namespacePath(namespace)}/permissions`, options);
  }

  /** Replaces a role's permissions on the namespace. */
  async grantPermissionOnNamespace(
    namespace: string,
    role: string,
    actions: readonly AuthAction[],
    options?: CallOptions,
  ): Promise<void> {
    const path = `${namespacePath(namespace)}/permissions/${segment("role", role)}`;
    await this.#service.send("POST", path, options, { body: actions });
  }

  /** Removes a role's permissions on the namespace. */
  async revokePermissionsOnNamespace(namespace: string, role: string, options?: CallOptions): Promise<void> {
    await this.#service.send("DELETE", `${namespacePath(namespace)}/permissions/${segment("role", role)}`, options);
  }
}

/** The broker reads a missing field as 0. */
function checkRetention(retention: RetentionPolicies): void {
  checkField("retentionTimeInMinutes", retention?.retentionTimeInMinutes);
  checkField("retentionSizeInMB", retention?.retentionSizeInMB);
}

/** The broker reads a missing limit as 0. The Java client sends -1, which means unlimited. */
function quotaJson({ policy, limitSize, limitTime }: BacklogQuota): BacklogQuota {
  return { policy, limitSize: limitSize ?? -1, limitTime: limitTime ?? -1 };
}
