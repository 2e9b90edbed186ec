import { type CommandLookupTopic, LookupType, ServerError, TopicName } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { checkMayUse, checkNamespaceExists } from "./request-checks.ts";
import type { Session } from "./session.ts";

/** Responds with the topic's owner, assigning one if necessary. */
export function onLookup(session: Session, body: CommandLookupTopic): void {
  const { core, connection, options } = session;
  const topic = TopicName.parse(body.topic);
  checkMayUse(session, topic, "lookup");
  const listener = body.advertisedListenerName ?? "";
  if (listener !== "" && !options.advertisedListeners.has(listener)) {
    throw new ServerFailure(ServerError.ServiceNotReady, `the broker do not have ${listener} listener`);
  }
  checkNamespaceExists(session, topic.namespace);
  const present = core.ownership.ownerOf(topic);
  const owner = present ?? core.ownership.acquire(topic, options.brokerId);
  const isHere = owner.brokerId === options.brokerId;
  // Redirect only if this lookup has just assigned the topic to another broker.
  const isFinal = isHere || present !== undefined;
  const { serviceUrl, serviceUrlTls } = (isHere ? options.advertisedListeners.get(listener) : undefined) ?? owner;
  connection.send("LOOKUP_RESPONSE", {
    brokerServiceUrl: serviceUrl,
    brokerServiceUrlTls: serviceUrlTls,
    response: isFinal ? LookupType.Connect : LookupType.Redirect,
    requestId: body.requestId,
    authoritative: true,
    proxyThroughServiceUrl: isHere && options.proxyThroughServiceUrl,
  });
}
