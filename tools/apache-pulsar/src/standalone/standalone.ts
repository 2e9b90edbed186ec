import { listenerSettings } from "../broker-config/broker-settings.ts";
import { Deadline, type WaitOptions } from "../deadline.ts";
import { Broker, type BrokerHandle } from "../instance/broker-handle.ts";
import { createAccess, type InstanceAccess } from "../instance/instance-access.ts";
import { InstanceFolder } from "../instance/instance-folder.ts";
import { createSecurity } from "../instance/instance-security.ts";
import { toSavedState } from "../instance/saved-state.ts";
import { withStartAttempts } from "../instance/start-attempts.ts";
import { prepare } from "../prepare.ts";
import { choosePorts } from "../process/free-ports.ts";
import type { StandaloneOptions } from "./standalone-options.ts";
import { createStandaloneService } from "./standalone-service.ts";

/** A running standalone Apache Pulsar: broker, bookie, metadata, admin REST and WebSocket in one JVM. */
export interface Standalone extends BrokerHandle, InstanceAccess, AsyncDisposable {
  /** Holds configuration, data and logs. */
  readonly dir: string;
  /** Permanently stops the instance and removes its temporary directory. */
  close(): Promise<void>;
}

const startTimeoutMs = 120_000;

/**
 * Starts a standalone Apache Pulsar and waits until it serves `public/default`. `timeoutMs` defaults to 120,000. Throws
 * `REQUIREMENT_MISSING`, `RESOLVE_FAILED`, `INVALID_OPTION`, `START_FAILED` (with the log tail), `TIMEOUT` or
 * `ABORTED`.
 */
export async function startStandalone(options: StandaloneOptions = {}): Promise<Standalone> {
  const distribution = await prepare({
    version: options.version,
    signal: options.signal,
    onProgress: options.onProgress,
    useClassArchive: options.useClassArchive,
  });
  const deadline = new Deadline("Apache Pulsar startup", options, startTimeoutMs);
  const wait: WaitOptions = { signal: deadline.signal, timeoutMs: options.timeoutMs ?? startTimeoutMs };
  const folder = await InstanceFolder.open(options.dir, options.keep ?? false);
  const saved = toSavedState(await folder.readState());
  return await withStartAttempts(folder, saved !== undefined, async () => {
    deadline.check();
    const security = await createSecurity(options, folder.path, saved);
    const chosen = await choosePorts({
      binary: options.port ?? saved?.ports["binary"] ?? 0,
      http: options.httpPort ?? saved?.ports["http"] ?? 0,
      bookie: saved?.ports["bookie"] ?? 0,
      binaryTls: options.tlsPort ?? saved?.ports["binaryTls"] ?? 0,
      httpTls: options.httpsPort ?? saved?.ports["httpTls"] ?? 0,
    });
    const { binary, http, bookie } = chosen;
    const ports = security.tls === undefined ? { binary, http, bookie } : chosen;
    const service = await createStandaloneService({
      distribution,
      folder: folder.path,
      ports,
      security,
      settings: { ...listenerSettings(ports, options.advertisedListeners), ...options.config },
      heapMb: options.heapMb ?? 768,
      directMemoryMb: options.directMemoryMb ?? 768,
      jvmArgs: options.jvmArgs ?? [],
    });
    await service.start(wait);
    await folder.writeState({ ports, tokenSecret: security.tokenSecret?.toString("base64"), tls: security.tls });
    const access = createAccess(security);
    const close = async (): Promise<void> => {
      // A graceful stop takes three seconds, and only matters for data that is kept.
      await (options.dir === undefined && options.keep !== true ? service.kill() : service.stop());
      await folder.close();
    };
    return Object.assign(new Broker(service, ports, access.adminToken), access, {
      dir: folder.path,
      close,
      [Symbol.asyncDispose]: close,
    });
  });
}
