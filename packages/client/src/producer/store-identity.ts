import { formatIdentity, IDENTITY_PROPERTY } from "../message-identity.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/**
 * Stores an id in an accepted message, unless it has one. Its size stays as flow control counted it.
 *
 * @param topic a full name
 */
export function storeIdentity(message: OutgoingMessage, id: string, topic: string): void {
  const { properties = [] } = message;
  if (properties.some(({ key }) => key === IDENTITY_PROPERTY)) return;
  message.properties = [...properties, { key: IDENTITY_PROPERTY, value: formatIdentity(id, topic) }];
}
