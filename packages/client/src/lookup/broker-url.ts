import { parseServiceUrl } from "@pulsewire/protocol";
import type { HostPort } from "../connection/broker-address.ts";
import type { BrokerUrls } from "../connection/connection.ts";
import { LookupError } from "../errors.ts";

/**
 * Picks the broker address from a lookup response or redirect hint, using the TLS URL if the service URL uses TLS.
 *
 * @throws LookupError if the URL is missing or invalid
 */
export function selectBrokerUrl(urls: BrokerUrls, usesTls: boolean, topic: string): HostPort {
  const url = usesTls ? urls.brokerServiceUrlTls : urls.brokerServiceUrl;
  if (url === undefined || url === "") {
    throw new LookupError(`the broker returned no ${usesTls ? "TLS " : ""}address for the topic`, { topic });
  }
  let host: HostPort | undefined;
  try {
    host = parseServiceUrl(url).hosts[0];
  } catch (cause) {
    throw new LookupError(`the broker returned an invalid URL: ${url}`, { topic, cause });
  }
  if (host === undefined) throw new LookupError(`the broker returned a URL without a host: ${url}`, { topic });
  return host;
}
