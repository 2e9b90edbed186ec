/** Starts the name of the topic in which workers count crashes. */
export const CRASH_TOPIC_PREFIX = "pulsewire-crashes-";

export function isCrashTopic(fullName: string): boolean {
  return fullName.includes(`/${CRASH_TOPIC_PREFIX}`);
}
