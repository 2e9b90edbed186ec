import type { PulsarAdmin } from "@pulsewire/admin";
import { createAdmin } from "./create-admin.ts";
import { LauncherError } from "./errors.ts";
import { startStandalone } from "./standalone/standalone.ts";
import type { StandaloneOptions } from "./standalone/standalone-options.ts";

/** An Apache Pulsar instance shared by a test run. */
export interface SharedPulsar extends AsyncDisposable {
  /** `pulsar://host:port`. */
  readonly serviceUrl: string;
  /** `http://host:port` of the admin REST API. */
  readonly adminUrl: string;
  /** `ws://host:port`, without the `/ws/v2/...` path. */
  readonly webSocketUrl: string;
  readonly admin: PulsarAdmin;
  /** Undefined for an external instance. */
  readonly logFile?: string;
  /** Whether the instance was already running, including one started earlier in this test run. */
  readonly isExternal: boolean;
  /** Stops the instance unless it is external. */
  close(): Promise<void>;
}

const variables = ["PULSAR_SERVICE_URL", "PULSAR_ADMIN_URL", "PULSAR_WEBSOCKET_URL"] as const;

/**
 * Returns the instance at `PULSAR_SERVICE_URL` and `PULSAR_ADMIN_URL` if they are set. `PULSAR_TOKEN` and
 * `PULSAR_WEBSOCKET_URL` (default: derived from the admin URL) are optional. Otherwise starts a standalone instance and
 * sets these variables until it is closed, so child processes such as test workers share it. Use it in a Vitest
 * `globalSetup`:
 *
 * ```ts
 * export default async () => { const pulsar = await acquireShared(); return () => pulsar.close(); };
 * ```
 */
export async function acquireShared(options: StandaloneOptions = {}): Promise<SharedPulsar> {
  const { PULSAR_SERVICE_URL: serviceUrl, PULSAR_ADMIN_URL: adminUrl } = process.env;
  if (serviceUrl && adminUrl) return external(serviceUrl, adminUrl);
  if (serviceUrl || adminUrl) {
    const missing = serviceUrl ? "PULSAR_ADMIN_URL" : "PULSAR_SERVICE_URL";
    throw new LauncherError(
      "INVALID_OPTION",
      `set PULSAR_SERVICE_URL and PULSAR_ADMIN_URL together; ${missing} is not set`,
    );
  }
  const standalone = await startStandalone(options);
  process.env["PULSAR_SERVICE_URL"] = standalone.serviceUrl;
  process.env["PULSAR_ADMIN_URL"] = standalone.adminUrl;
  process.env["PULSAR_WEBSOCKET_URL"] = standalone.webSocketUrl;
  if (standalone.adminToken !== undefined) process.env["PULSAR_TOKEN"] = standalone.adminToken;
  const close = async (): Promise<void> => {
    for (const variable of variables) delete process.env[variable];
    if (standalone.adminToken !== undefined) delete process.env["PULSAR_TOKEN"];
    await standalone.close();
  };
  const { webSocketUrl, admin } = standalone;
  return {
    serviceUrl: standalone.serviceUrl,
    adminUrl: standalone.adminUrl,
    webSocketUrl,
    admin,
    logFile: standalone.logFile,
    isExternal: false,
    close,
    [Symbol.asyncDispose]: close,
  };
}

function external(serviceUrl: string, adminUrl: string): SharedPulsar {
  const close = async (): Promise<void> => undefined;
  return {
    serviceUrl,
    adminUrl,
    webSocketUrl: process.env["PULSAR_WEBSOCKET_URL"] || adminUrl.replace(/^http/u, "ws"),
    admin: createAdmin(adminUrl, process.env["PULSAR_TOKEN"]),
    isExternal: true,
    close,
    [Symbol.asyncDispose]: close,
  };
}
