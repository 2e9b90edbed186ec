import { passCredentials, type Refusal, type SessionRequest, WebSocketGateway } from "@pulsewire/gateway";
import { TopicName } from "@pulsewire/protocol";
import { endpointTopicName } from "@pulsewire/protocol/websocket";
import type { BrokerCore } from "../core/broker-core.ts";
import type { BrokerWebSocketOptions } from "../options/broker-options.ts";
import { peerCertificate } from "../server/http-peer.ts";

const UNAUTHENTICATED: Refusal = { status: 401, reason: "Authentication required" };
const UNAUTHORIZED: Refusal = { status: 403, reason: "Not authorized" };

/** A gateway to the broker itself, which it reaches as any client does, with the credentials of each session. */
export function createGateway(core: BrokerCore, serviceUrl: string, options: BrokerWebSocketOptions): WebSocketGateway {
  const { authentication, logger } = core;
  return new WebSocketGateway({
    ...options,
    client: passCredentials({ serviceUrl, description: "websocket", logger }),
    authorize: authentication.isEnabled ? (session) => authorize(core, session) : undefined,
    logger,
  });
}

/**
 * Checks the credentials before anything else, and what the role of a producer or reader may do before its parameters, as
 * Pulsar does. A consumer's permission is checked when it subscribes.
 */
async function authorize(
  { authentication, authorization }: BrokerCore,
  { request, credentials, endpoint }: SessionRequest,
): Promise<Refusal | undefined> {
  let role: string;
  try {
    ({ role } = await authentication.authenticateHttp(credentials.authorization, peerCertificate(request.socket)));
  } catch {
    return UNAUTHENTICATED;
  }
  if (endpoint?.kind !== "producer" && endpoint?.kind !== "reader") return undefined;
  const topic = readTopic(endpointTopicName(endpoint));
  const action = endpoint.kind === "producer" ? "produce" : "consume";
  return topic === undefined || authorization.mayUse(role, topic, action) ? undefined : UNAUTHORIZED;
}

/** Undefined for a name that is none: the session will be refused for that. */
function readTopic(name: string): TopicName | undefined {
  try {
    return TopicName.parse(name);
  } catch {
    return undefined;
  }
}
