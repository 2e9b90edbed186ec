export { defaultSettings, featureSettings } from "./broker-config/broker-settings.ts";
export { quickStart } from "./broker-config/jvm-arguments.ts";
export type { Settings } from "./broker-config/properties-text.ts";
export { type Cluster, startCluster } from "./cluster/cluster.ts";
export type { ClusterOptions } from "./cluster/cluster-options.ts";
export { createAdmin } from "./create-admin.ts";
export type { WaitOptions } from "./deadline.ts";
export {
  chooseVersion,
  isAtLeast,
  type PulsarVersion,
  pulsarVersion,
  type VersionOption,
} from "./distribution/versions.ts";
export { isLauncherError, LauncherError, type LauncherErrorCode } from "./errors.ts";
export type { BrokerHandle } from "./instance/broker-handle.ts";
export type { InstanceAccess } from "./instance/instance-access.ts";
export type { ServiceHandle } from "./instance/service-handle.ts";
export { type Distribution, type PrepareOptions, prepare } from "./prepare.ts";
export { reservePort } from "./process/free-ports.ts";
export { type Regions, startRegions } from "./regions.ts";
export { checkRequirements, isStrict, type Requirement, type Requirements } from "./requirements/check-requirements.ts";
export { acquireShared, type SharedPulsar } from "./shared.ts";
export { type Standalone, startStandalone } from "./standalone/standalone.ts";
export type { StandaloneOptions, StartOptions, TlsOptions } from "./standalone/standalone-options.ts";
export { createTlsFiles, type KeyFiles, type TlsFiles, type TlsFilesOptions } from "./tls/tls-files.ts";
export { createToken, type TokenOptions } from "./token.ts";
