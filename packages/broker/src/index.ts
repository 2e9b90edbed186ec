// biome-ignore-all assist/source/organizeImports: grouped by purpose

// Broker
export { EmbeddedBroker } from "./embedded-broker.ts";
export { EmbeddedCluster } from "./cluster/embedded-cluster.ts";
export type { ClusterOptions } from "./cluster/embedded-cluster.ts";
export type { BrokerAddress } from "./catalog/ownership.ts";
export type { BrokerHandle, RestartOptions } from "./core/broker-handle.ts";
export type { BrokerEvent, BrokerEventMap } from "./core/broker-events.ts";
export { BrokerError } from "./errors.ts";
export type { BrokerErrorCode } from "./errors.ts";

// Options
export type {
  AdvertisedListener,
  BrokerOptions,
  BrokerTlsOptions,
  BrokerWebSocketOptions,
  Pem,
} from "./options/broker-options.ts";
export type { BrokerConfig } from "./options/broker-config.ts";
export type { AuthenticationOptions, TokenAuthenticationOptions } from "./auth/authentication-options.ts";
export type { AuthorizationOptions } from "./auth/authorization-options.ts";
export type { BacklogQuota, BacklogQuotaType, Policies } from "./catalog/policies.ts";
export type { SchemaCompatibilityStrategy } from "./schema/compatibility-strategy.ts";
export type { LogFields, Logger } from "@pulsewire/protocol/internal";

// Time
export { systemClock } from "./util/clock.ts";
export type { Clock, Timer } from "./util/clock.ts";
export { ManualClock } from "@pulsewire/protocol/internal";

// Inspection
export type { InspectedTopics } from "./inspect/inspected-topics.ts";
export type {
  InspectedConsumer,
  InspectedCursor,
  InspectedProducer,
  InspectedSubscription,
  InspectedTopic,
} from "./inspect/inspected-topic.ts";
export type { InspectedClient } from "./inspect/inspected-client.ts";
export type { InspectedMessage } from "./inspect/inspected-message.ts";
export type { WaitOptions } from "./inspect/wait-until.ts";
export type { WaitUntilHandledOptions } from "./inspect/wait-until-handled.ts";
export type { SubscriptionType } from "./topic/topic.ts";

// Faults
export type { BrokerFaults, LookupFaultOptions } from "./faults/broker-faults.ts";
export type { CommandFault, IncomingFault } from "./faults/command-fault.ts";
export type { IncomingCommand, OutgoingCommand } from "./faults/command-types.ts";
export type { FaultHandle } from "./faults/fault-handle.ts";
export type { FaultOptions, ServerErrorName } from "./faults/fault-options.ts";
