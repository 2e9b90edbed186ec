import { Inject } from "@nestjs/common";
import { topicNameOf } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";

export const DEFAULT_CONNECTION = "default";

/** Resolves once `PulsarAdminModule` has declared its topics. */
export const DECLARED_TOPICS: symbol = Symbol.for("pulsewire.nestjs.declared-topics");

/** Returns the injection token for a connection's `PulsarClient`. */
export function getPulsarClientToken(connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.client.${connection}`);
}

/** Returns the injection token for a connection's `PulsarClientProxy`. The unnamed one is also injected by class. */
export function getPulsarProxyToken(connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.proxy.${connection}`);
}

/** Returns the injection token for a connection's `PulsarServer`, which is null without the module's `server` option. */
export function getPulsarServerToken(connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.server.of.${connection}`);
}

/** Returns the injection token for a producer. @param topic as written in `PulsarModule.forFeature` */
export function getProducerToken(topic: string | TopicDefinition, connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.producer.${connection}.${topicNameOf(topic)}`);
}

/** Returns the injection token for a reader. @param topic as written in `PulsarModule.forFeature` */
export function getReaderToken(topic: string | TopicDefinition, connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.reader.${connection}.${topicNameOf(topic)}`);
}

/** Returns the injection token for a table view. @param topic as written in `PulsarModule.forFeature` */
export function getTableViewToken(topic: string | TopicDefinition, connection: string = DEFAULT_CONNECTION): symbol {
  return Symbol.for(`pulsewire.nestjs.table-view.${connection}.${topicNameOf(topic)}`);
}

type Injection = ParameterDecorator & PropertyDecorator;

/** Injects a connection's `PulsarClient`. */
export function InjectPulsarClient(connection?: string): Injection {
  return Inject(getPulsarClientToken(connection));
}

/** Injects a named connection's `PulsarClientProxy`. The unnamed connection's needs no decorator. */
export function InjectPulsarProxy(connection?: string): Injection {
  return Inject(getPulsarProxyToken(connection));
}

/**
 * Prefer `PulsarClientProxy.publishTo()`, whose value is typed by its definition. This injects the client's own `Producer`.
 * The compiler does not compare the parameter's type with the definition, but values are validated at run time.
 *
 * @param topic as written in `PulsarModule.forFeature`
 */
export function InjectProducer(topic: string | TopicDefinition, connection?: string): Injection {
  return Inject(getProducerToken(topic, connection));
}

/** Injects a `Reader`. @param topic as written in `PulsarModule.forFeature` */
export function InjectReader(topic: string | TopicDefinition, connection?: string): Injection {
  return Inject(getReaderToken(topic, connection));
}

/** Injects a `TableView`. @param topic as written in `PulsarModule.forFeature` */
export function InjectTableView(topic: string | TopicDefinition, connection?: string): Injection {
  return Inject(getTableViewToken(topic, connection));
}
