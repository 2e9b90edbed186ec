import { ServerError } from "@pulsewire/protocol";

export type SendErrorAction =
  /** Reject only this entry. */
  | "failEntry"
  /** The entry is corrupt. Verify the local copy, then resend. */
  | "verifyAndResend"
  /** The topic accepts no more messages. */
  | "failProducer"
  /** A transient storage failure. Reconnect and resend everything. */
  | "reconnect";

/** Maps a SEND_ERROR code to an action, as the Java client does. */
export function sendErrorAction(error: number): SendErrorAction {
  switch (error) {
    case ServerError.ChecksumError:
      return "verifyAndResend";
    case ServerError.TopicTerminatedError:
      return "failProducer";
    case ServerError.NotAllowedError:
      return "failEntry";
    default:
      return "reconnect";
  }
}
