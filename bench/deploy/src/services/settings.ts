import { Schema, TokenAuthentication } from "@pulsewire/client";
import type { Settings, Update } from "./contract.ts";

const { DEPLOY_SETTINGS = "", INSTANCE_NAME = "", PORT, PULSAR_TOKEN } = process.env;

export const settings = JSON.parse(DEPLOY_SETTINGS) as Settings;
export const instanceName: string = INSTANCE_NAME;
export const port: number = Number(PORT);
export const authentication: TokenAuthentication | undefined =
  PULSAR_TOKEN === undefined ? undefined : new TokenAuthentication(PULSAR_TOKEN);

const { definition } = settings;
export const schema: Schema<Update> | undefined =
  definition === undefined ? undefined : Schema.json<Update>({ definition });
