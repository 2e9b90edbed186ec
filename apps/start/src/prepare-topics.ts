import { AdminClient, AdminRequestError } from "@pulsewire/apache-pulsar";
import { PulsarClient, PulsarError, TokenAuthentication } from "@pulsewire/client";
import { telemetryTopic } from "@pulsewire/messages";
import type { BrokerAccess } from "./broker.ts";
import { UserError } from "./options.ts";

const partitions = 3;

/**
 * Creates the partitioned telemetry topic if the admin URL is known, and checks the connection to the broker.
 *
 * @throws UserError if the check fails
 */
export async function prepareTopics({ serviceUrl, adminUrl }: BrokerAccess, signal: AbortSignal): Promise<void> {
  const token = process.env["PULSAR_TOKEN"];
  if (adminUrl !== undefined) await createPartitions(new AdminClient(adminUrl, { token }));
  try {
    const authentication = token === undefined ? undefined : new TokenAuthentication(token);
    await using client = new PulsarClient({ serviceUrl, authentication, operationTimeoutMs: 5000 });
    await client.getPartitionsForTopic(telemetryTopic, { signal });
  } catch (error) {
    if (!PulsarError.isPulsarError(error)) throw error;
    throw new UserError(
      `Cannot use the broker at ${serviceUrl}: ${error.message}\n` +
        "Check PULSAR_SERVICE_URL (e.g. pulsar://localhost:6650), or unset it to use the embedded broker.",
      { cause: error },
    );
  }
}

async function createPartitions(admin: AdminClient): Promise<void> {
  try {
    await admin.createPartitionedTopic(telemetryTopic, partitions);
  } catch (error) {
    const alreadyExists = error instanceof AdminRequestError && error.status === 409;
    if (!alreadyExists) throw error;
  }
}
