export const DEFAULT_NAMESPACE = "public/default";

export const WITHOUT_DOMAIN: RegExp = /^[^/:]+\/[^/]+\/[^/]+$/u;

/**
 * Maps a pattern to a topic, for both servers and clients. A name without slashes resolves in `namespace`. Object
 * patterns arrive as JSON and are URL-encoded, so that a slash cannot change the namespace.
 *
 * @param route the result of Nest's `normalizePattern`
 */
export function topicOfPattern(route: string, namespace: string): string {
  if (route.startsWith("{")) return `persistent://${namespace}/${encodeURIComponent(route)}`;
  return fullTopicName(route, namespace);
}

export function fullTopicName(name: string, namespace: string): string {
  if (!name.includes("/")) return `persistent://${namespace}/${name}`;
  // Always uses the full name, so that all handlers of a topic share a consumer.
  return WITHOUT_DOMAIN.test(name) ? `persistent://${name}` : name;
}
