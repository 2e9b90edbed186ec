import { passCredentials, type SessionRequest, type UpgradeRejection, WebSocketGateway } from "@pulsewire/gateway";
import { TopicName } from "@pulsewire/protocol";
import { unlessThrown } from "@pulsewire/protocol/internal";
import { endpointTopicName } from "@pulsewire/protocol/websocket";
import type { BrokerCore } from "../core/broker-core.ts";
import type { BrokerWebSocketOptions } from "../options/broker-options.ts";
import { peerCertificate } from "../server/peer.ts";

const UNAUTHENTICATED: UpgradeRejection = { status: 401, reason: "Authentication required" };
const UNAUTHORIZED: UpgradeRejection = { status: 403, reason: "Not authorized" };

/** Creates a gateway that connects to this broker as a regular client, using each session's credentials. */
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
 * Like Pulsar, authenticates first, then authorizes producers and readers before validating their parameters. Consumers
 * are authorized when they subscribe.
 */
async function authorize(
  { authentication, authorization }: BrokerCore,
  { request, credentials, endpoint }: SessionRequest,
): Promise<UpgradeRejection | undefined> {
  let role: string;
  try {
    ({ role } = await authentication.authenticateHttp(credentials.authorization, peerCertificate(request.socket)));
  } catch {
    return UNAUTHENTICATED;
  }
  if (endpoint?.kind !== "producer" && endpoint?.kind !== "reader") return undefined;
  // The gateway rejects an invalid name later.
  const topic = unlessThrown(() => TopicName.parse(endpointTopicName(endpoint)));
  const action = endpoint.kind === "producer" ? "produce" : "consume";
  return topic === undefined || authorization.mayUse(role, topic, action) ? undefined : UNAUTHORIZED;
}
