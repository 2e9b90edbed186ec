import { TopicName } from "@pulsewire/protocol";

export function fullName(topic: string): string {
  try {
    return TopicName.parse(topic).toString();
  } catch {
    // An invalid name is rejected later, with a more specific error.
    return topic;
  }
}
