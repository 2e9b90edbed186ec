import { type CommandAuthResponse, type CommandConnect, ServerError } from "@pulsewire/protocol";
import { CredentialRefresh } from "../auth/credential-refresh.ts";
import type { Principal } from "../auth/principal.ts";
import { ReadHold } from "../server/connection.ts";
import { ServerFailure } from "../server-failure.ts";
import { dataIdOf } from "../storage/data-id.ts";
import { MinProtocolVersion, PROTOCOL_VERSION, PULSAR_VERSION } from "../versions.ts";
import type { Session } from "./session.ts";

/** The AUTH_CHALLENGE data that requests a credential refresh. */
const REFRESH_CHALLENGE = Buffer.from("PulsarAuthRefresh");

/** Authenticates the client and negotiates the protocol version. A second CONNECT closes the connection. */
export function onConnect(session: Session, body: CommandConnect): Promise<void> | undefined {
  if (session.state.kind !== "new") {
    session.connection.close("duplicate CONNECT");
    return undefined;
  }
  session.transitionTo({ kind: "authenticating" });
  // Hold commands pipelined after CONNECT until the client is authenticated.
  session.connection.hold(ReadHold.AUTHENTICATION);
  const principal = authenticate(session, body.authMethodName ?? "none", body.authData);
  if (!(principal instanceof Promise)) {
    accept(session, body, principal);
    return undefined;
  }
  return principal.then((verified) => accept(session, body, verified));
}

/**
 * Verifies a credential. Returns undefined if authentication is disabled.
 *
 * @throws ServerFailure AuthenticationError, possibly as a rejection. The cause is logged but not sent to the client.
 */
function authenticate(
  session: Session,
  method: string,
  data: Uint8Array | undefined,
): Promise<Principal | undefined> | Principal | undefined {
  const { core, options } = session;
  if (!core.authentication.isEnabled) return undefined;
  const refused = (error: unknown): never => {
    core.logger.warn("authentication failed", { remoteAddress: session.connection.remoteAddress, error });
    throw new ServerFailure(ServerError.AuthenticationError, "Failed to authenticate", 401);
  };
  try {
    const principal = core.authentication.authenticate(method, Buffer.from(data ?? []), options.peer);
    return principal instanceof Promise ? principal.catch(refused) : principal;
  } catch (error) {
    return refused(error);
  }
}

/**
 * Returns the role that a proxy connects for.
 *
 * `original_auth_data` is not checked, as with Pulsar's default `authenticateOriginalAuthData=false`.
 *
 * @throws ServerFailure AuthorizationError
 */
function readOriginalPrincipal({ core }: Session, body: CommandConnect, role: string): string | undefined {
  const originalPrincipal = body.originalPrincipal?.trim() ? body.originalPrincipal : undefined;
  if (!core.authorization.mayActFor(role, originalPrincipal)) {
    core.logger.warn("the role and original_principal do not match proxyRoles", { role, originalPrincipal });
    throw new ServerFailure(ServerError.AuthorizationError, "Invalid roles.", 401);
  }
  if (body.proxyVersion !== undefined && !core.authorization.mayProxy(role)) {
    throw new ServerFailure(ServerError.AuthorizationError, "proxy_version requires a role in proxyRoles", 401);
  }
  return originalPrincipal;
}

function accept(session: Session, body: CommandConnect, principal: Principal | undefined): void {
  const { core, connection } = session;
  if (session.state.kind !== "authenticating") return;
  if (principal !== undefined) session.originalPrincipal = readOriginalPrincipal(session, body, principal.role);
  const protocolVersion = Math.min(Math.max(body.protocolVersion ?? 0, 0), PROTOCOL_VERSION);
  const flags = body.featureFlags;
  connection.accept({
    clientVersion: body.clientVersion,
    protocolVersion,
    role: principal?.role,
    supportsBrokerEntryMetadata: flags?.supportsBrokerEntryMetadata ?? false,
  });
  const refresh = new CredentialRefresh({
    clock: core.clock,
    checkIntervalMs: core.config.authenticationRefreshCheckMs,
    // A proxy would forward the challenge to its client, which cannot renew the proxy's credential.
    isSupported:
      session.originalPrincipal === undefined &&
      (flags?.supportsAuthRefresh ?? false) &&
      protocolVersion >= MinProtocolVersion.AUTH_CHALLENGE,
    challenge: () =>
      connection.send("AUTH_CHALLENGE", {
        challenge: { authMethodName: body.authMethodName ?? "none", authData: REFRESH_CHALLENGE },
        protocolVersion,
      }),
    onExpired: (reason) => connection.close(reason),
  });
  session.transitionTo({ kind: "connected", refresh });
  refresh.watch(principal?.expiresAtMs);
  const dataId = dataIdOf(core.storage.metadata);
  connection.send("CONNECTED", {
    serverVersion: `Pulsar Server${PULSAR_VERSION}${dataId === undefined ? "" : ` (data ${dataId})`}`,
    protocolVersion,
    maxMessageSize: core.config.maxMessageSizeBytes,
    featureFlags: {
      supportsTopicWatchers: true,
      supportsGetPartitionedMetadataWithoutAutoCreation: true,
      supportsReplDedupByLidAndEid: true,
    },
  });
  connection.release(ReadHold.AUTHENTICATION);
}

/**
 * Refreshes the client's credential without responding. An invalid credential or a different role closes the
 * connection.
 */
export async function onAuthResponse(session: Session, body: CommandAuthResponse): Promise<void> {
  const { connection } = session;
  const principal = await authenticate(session, body.response?.authMethodName ?? "none", body.response?.authData);
  if (session.state.kind !== "connected" || principal === undefined) return;
  if (principal.role !== connection.role) {
    connection.close("the client answered AUTH_CHALLENGE with a credential for a different role");
    return;
  }
  session.state.refresh.watch(principal.expiresAtMs);
}
