const DETAILS = {
  TOO_LARGE: "A message is too large to send.",
  UNREADABLE: "One or more messages are corrupt, encrypted, incomplete or too large to read.",
  INVALID_VALUE: "A message has no value, or one that does not match the topic's definition.",
  EXPIRED: "The last message received is no longer stored, so later ones may be missing too.",
  FELL_BEHIND: "The client fell behind on a non-persistent topic.",
  UNKNOWN_POSITION: "The position to resume from is unknown or no longer stored, so messages may be missing.",
} as const;

/** Takes the place of messages that an event stream or a WebSocket reader cannot deliver. */
export class Gap<Code extends keyof typeof DETAILS = keyof typeof DETAILS> {
  readonly code: Code;
  readonly detail: string;

  constructor(code: Code) {
    this.code = code;
    this.detail = DETAILS[code];
  }
}
