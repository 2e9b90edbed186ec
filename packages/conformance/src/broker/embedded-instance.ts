import { type ChildProcess, fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { PulsarAdmin } from "@pulsewire/admin";
import {
  createAdmin,
  createTlsFiles,
  createToken,
  reservePort,
  type TlsFiles,
  type TokenOptions,
} from "@pulsewire/apache-pulsar";
import type { BrokerOptions } from "@pulsewire/broker";
import type { OwnBroker, OwnBrokerOptions } from "./broker-adapter.ts";
import { toEmbeddedConfig } from "./embedded-settings.ts";

const program = fileURLToPath(new URL("embedded-process.mjs", import.meta.url));

/** Sent by the child process once it is listening. */
interface Listening {
  readonly serviceUrl: string;
  readonly serviceUrlTls: string | undefined;
  readonly webServiceUrl: string;
  readonly webServiceUrlTls: string | undefined;
}

type State =
  | { readonly kind: "stopped" }
  | { readonly kind: "running"; readonly child: ChildProcess; readonly ended: Promise<void> };

/** An embedded broker that runs in a child process and stores its data on disk, so tests can SIGKILL it. */
export class EmbeddedInstance implements OwnBroker {
  readonly tls: TlsFiles | undefined;
  readonly dir: string;
  readonly #secret: Buffer;
  readonly #hasTokens: boolean;
  readonly #options: BrokerOptions;
  #state: State = { kind: "stopped" };
  #listening: Listening | undefined;

  private constructor(
    folder: string,
    secret: Buffer,
    tls: TlsFiles | undefined,
    hasTokens: boolean,
    options: BrokerOptions,
  ) {
    this.dir = folder;
    this.#secret = secret;
    this.tls = tls;
    this.#hasTokens = hasTokens;
    this.#options = options;
  }

  /** Starts an instance from the broker-independent options: settings, TLS, tokens and authorization. */
  static async start({
    config,
    tls,
    auth,
    users,
    authorization,
    advertisedListeners = {},
  }: OwnBrokerOptions): Promise<EmbeddedInstance> {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-embedded-"));
    const secret = randomBytes(32);
    const { authenticate = false, requireClientCertificate = false, ...names } = typeof tls === "object" ? tls : {};
    const files = tls === undefined || tls === false ? undefined : await createTlsFiles(join(folder, "tls"), names);
    const hasTokens = (auth ?? false) || (authorization ?? false) || authenticate || users !== undefined;
    const authentication = {
      token: { secretKey: secret.toString("base64") },
      tls: authenticate,
      ...(users === undefined ? {} : { basic: { users } }),
    };
    const { proxyRoles, authorizationAllowWildcardsMatching: wildcards, ...settings } = config ?? {};
    const roles = {
      superUserRoles: ["admin"],
      proxyRoles: proxyRoles?.toString().split(","),
      allowWildcardsMatching: wildcards === true,
    };
    const instance = new EmbeddedInstance(folder, secret, files, hasTokens, {
      dataDir: join(folder, "data"),
      fsync: false,
      ...(await reservePorts()),
      config: toEmbeddedConfig(settings),
      advertisedListeners: Object.fromEntries(
        Object.entries(advertisedListeners).map(([name, serviceUrl]) => [name, { serviceUrl }]),
      ),
      ...(files === undefined ? {} : { tls: { ...(await tlsOptions(files)), requireClientCertificate } }),
      ...(hasTokens ? { authentication } : {}),
      ...(authorization === true ? { authorization: roles } : {}),
    });
    await instance.start();
    return instance;
  }

  get serviceUrl(): string {
    return this.#address().serviceUrl;
  }

  get serviceUrlTls(): string | undefined {
    return this.#address().serviceUrlTls;
  }

  get adminUrl(): string {
    return this.#address().webServiceUrl;
  }

  get webSocketUrlTls(): string | undefined {
    return this.#address().webServiceUrlTls?.replace(/^http/u, "ws");
  }

  get adminUrlTls(): string | undefined {
    return this.#address().webServiceUrlTls;
  }

  get admin(): PulsarAdmin {
    return createAdmin(this.adminUrl, this.#hasTokens ? this.token("admin") : undefined);
  }

  get tokenSecret(): string | undefined {
    return this.#hasTokens ? this.#secret.toString("base64") : undefined;
  }

  readonly token = (subject: string, options?: TokenOptions): string => createToken(this.#secret, subject, options);

  async start(): Promise<void> {
    if (this.#state.kind === "running") return;
    const child = fork(program, [JSON.stringify(this.#options)], { stdio: ["ignore", "inherit", "inherit", "ipc"] });
    const ended = new Promise<void>((resolve) => {
      child.once("exit", () => resolve());
    });
    this.#state = { kind: "running", child, ended };
    this.#listening = await new Promise<Listening>((resolve, reject) => {
      child.once("message", (message) => resolve(message as Listening));
      void ended.then(() => reject(new Error("the embedded broker exited during startup")));
    });
  }

  async stop(): Promise<void> {
    await this.#end((child) => child.send("stop"));
  }

  async kill(): Promise<void> {
    await this.#end((child) => child.kill("SIGKILL"));
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  async close(): Promise<void> {
    await this.stop();
    await rm(this.dir, { recursive: true, force: true });
  }

  async #end(how: (child: ChildProcess) => void): Promise<void> {
    if (this.#state.kind === "stopped") return;
    const { child, ended } = this.#state;
    if (child.exitCode === null && child.signalCode === null) how(child);
    await ended;
    this.#state = { kind: "stopped" };
  }

  #address(): Listening {
    if (this.#listening === undefined) throw new Error("the embedded broker was not started");
    return this.#listening;
  }
}

async function tlsOptions({ server, caFile }: TlsFiles): Promise<NonNullable<BrokerOptions["tls"]>> {
  const [cert, key, ca] = await Promise.all(
    [server.certFile, server.keyFile, caFile].map(async (file) => await readFile(file, "utf8")),
  );
  return { cert: cert ?? "", key: key ?? "", ca, ...(await reservePorts()) };
}

async function reservePorts(): Promise<{ readonly port: number; readonly webServicePort: number }> {
  return { port: await reservePort(), webServicePort: await reservePort() };
}
