import { TopicName } from "./topic-name.ts";

export function fullName(topic: string): string {
  try {
    return TopicName.parse(topic).toString();
  } catch {
    // An invalid name is rejected later, with a more specific error and after any authentication.
    return topic;
  }
}
