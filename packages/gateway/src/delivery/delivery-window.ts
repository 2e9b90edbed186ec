/** Flow control for messages sent to a client. */
export interface DeliveryWindow {
  /** Whether another message may be sent. */
  readonly isOpen: boolean;
  /** @param id undefined on non-persistent topics, where ids are not unique */
  onDelivered(id: string | undefined): void;
}
