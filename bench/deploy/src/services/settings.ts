import { Schema, TokenAuthentication } from "@pulsewire/client";
import type { Settings, Update } from "./contract.ts";

export const settings = JSON.parse(process.argv[2] ?? "") as Settings;

const { token, definition } = settings;
export const authentication: TokenAuthentication | undefined =
  token === undefined ? undefined : new TokenAuthentication(token);
export const schema: Schema<Update> | undefined =
  definition === undefined ? undefined : Schema.json<Update>({ definition });

// Exits with the parent. The pipe is unreferenced, because a graceful shutdown must end the process by itself.
process.stdin
  .on("end", () => process.exit(1))
  .resume()
  .unref();
