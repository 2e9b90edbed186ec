/** Alerts from the worker and from users, keyed by host. */
export const alertsTopic = "persistent://public/default/alerts";

/** Shared subscription of the on-call team. Each alert goes to one member at a time until it is acknowledged. */
export const onCall = "on-call";

/** Dead letter topic for alerts that were rejected too many times. */
export const deadAlertsTopic: string = `${alertsTopic}-${onCall}-DLQ`;

export interface Alert {
  /** The affected host or location. */
  readonly host: string;
  readonly text: string;
  /** Epoch milliseconds. */
  readonly at: number;
}
