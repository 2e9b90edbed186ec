import { PulsarAdmin, PulsarAdminError } from "@pulsewire/admin";
import { PulsarClient, PulsarError, TokenAuthentication } from "@pulsewire/client";
import { sharedTopics, telemetryTopic } from "@pulsewire/messages";
import type { BrokerAccess } from "./broker.ts";
import { UserError } from "./options.ts";

/**
 * Declares the shared topics if the admin URL is known, and checks the connection to the broker.
 *
 * @throws UserError if either fails
 */
export async function prepareTopics({ serviceUrl, adminUrl }: BrokerAccess, signal: AbortSignal): Promise<void> {
  const token = process.env["PULSAR_TOKEN"];
  const authentication = token === undefined ? undefined : new TokenAuthentication(token);
  try {
    await using admin = adminUrl ? new PulsarAdmin({ serviceUrl: adminUrl, authentication }) : undefined;
    await admin?.declareTopics(sharedTopics, { signal });
  } catch (error) {
    if (!PulsarError.isPulsarError(error) && !PulsarAdminError.isPulsarAdminError(error)) throw error;
    throw new UserError(`Cannot declare the topics at ${adminUrl}: ${error.message}`, { cause: error });
  }
  try {
    await using client = new PulsarClient({ serviceUrl, authentication, operationTimeoutMs: 5000 });
    await client.getPartitionsForTopic(telemetryTopic.name, { signal });
  } catch (error) {
    if (!PulsarError.isPulsarError(error)) throw error;
    throw new UserError(
      `Cannot use the broker at ${serviceUrl}: ${error.message}\n` +
        "Check PULSAR_SERVICE_URL (e.g. pulsar://localhost:6650), or unset it to use the embedded broker.",
      { cause: error },
    );
  }
}
