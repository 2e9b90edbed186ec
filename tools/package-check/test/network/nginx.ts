import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTlsFiles } from "@pulsewire/apache-pulsar";
import { findProgram } from "../../src/find-program.ts";
import { documentedBlock } from "../../src/readme.ts";
import { ShellCommand } from "../../src/shell.ts";

export const nginxProblems: readonly string[] = findProgram("nginx") ? [] : ["nginx not found: add it to PATH"];

/** Runs nginx with the guide's settings, on other ports and with its files in `folder`. Adds a port without TLS. */
export async function runNginx(
  folder: string,
  ports: { readonly http1: number; readonly http2: number },
  serverPorts: readonly number[],
  isSticky: boolean,
): Promise<ShellCommand> {
  let settings = documentedBlock("docs/websocket.md", "nginx");
  const replace = (documented: string, actual: string): void => {
    const pattern = new RegExp(`${documented}\\b`, "u");
    if (!pattern.test(settings)) throw new Error(`expected "${documented}" in the guide's nginx settings`);
    settings = settings.replace(pattern, actual);
  };
  if (!isSticky) replace("hash", "# hash");
  replace("/var/log/nginx/app.log", "app.log");
  const { server } = await createTlsFiles(folder, { clients: [] });
  replace("/etc/ssl/certs/app.pem", server.certFile);
  replace("/etc/ssl/private/app.key", server.keyFile);
  replace("listen 443", `listen 127.0.0.1:${ports.http1}; listen 127.0.0.1:${ports.http2}`);
  for (const [index, actual] of serverPorts.entries()) replace(`127.0.0.1:${3001 + index}`, `127.0.0.1:${actual}`);
  return runNginxWith(folder, settings);
}

/** Runs nginx with these settings in its `http` block, and with its files in `folder`. */
export function runNginxWith(folder: string, settings: string): ShellCommand {
  const paths = ["client_body", "proxy", "fastcgi", "scgi", "uwsgi"].map((name) => `${name}_temp_path ${name};`);
  // One process, because under root a worker runs as another user, who cannot write to the folder.
  const config = `daemon off; master_process off; pid nginx.pid;
    events { worker_connections 1024; }
    http {
      access_log off; ${paths.join(" ")}
      ${settings}
    }`;
  writeFileSync(join(folder, "nginx.conf"), config);
  return new ShellCommand('exec nginx -e stderr -p "$PWD" -c nginx.conf', folder);
}
