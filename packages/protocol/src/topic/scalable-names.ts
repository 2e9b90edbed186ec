// Pulsar 5.0.1 manages segments through its own REST API, and puts names into those paths without escaping them
// consistently. It accepts the names below and fails later.

/** The characters that need no escaping in a URL path segment, except `;`, which starts a matrix parameter. */
const TOPIC = /^(?!\.\.?$)(?:[\w!$&'()*+,.:=@~-]|%[\dA-Fa-f]{2})+$/;
/** The broker misreads these subscription names. With `a/b`, each split also adds a subscription `a`. */
const BROKEN_SUBSCRIPTION = /^\.\.?$|[/;{}]|%[\dA-Fa-f]{2}/;

/**
 * Returns why a scalable topic must not be created with this local name. Its segments would get another name. Pulsar
 * 5.0.1 accepts such a name, but can then neither use nor delete the topic, nor delete its namespace.
 */
export function scalableTopicNameProblem(localName: string): string | undefined {
  if (TOPIC.test(localName)) return undefined;
  return "a scalable topic must be named with ASCII letters, digits and the characters - _ . : = ! $ & ' ( ) * + , @ ~";
}

/** Returns what a stream subscription's name must be, if this one would keep the broker from finding segments drained. */
export function expectedStreamSubscription(subscription: string): string | undefined {
  if (!BROKEN_SUBSCRIPTION.test(subscription)) return undefined;
  return 'a name without / ; { } or an escape such as %20, and not "." or "..", or stream consumers stop at the first split';
}
