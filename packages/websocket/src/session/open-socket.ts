import { LAST_PART_PREFIX, maxDecodedBytes, PART_PREFIX } from "@pulsewire/protocol/internal";
import type { Socket, SocketEvents, SocketPlatform, SocketRequest } from "../socket/socket.ts";

/**
 * Opens a socket that passes on whole messages.
 *
 * @param probe a request to send first. `onOpen` then waits for a frame. That shows that the session is real, because
 *   with `rejectWithCloseCode`, the gateway opens a rejected socket only to close it.
 */
export function openSocket(
  platform: SocketPlatform,
  request: SocketRequest,
  events: SocketEvents,
  probe: string | undefined,
): Socket {
  let isConfirmed = probe === undefined;
  let isProbeAnswered = isConfirmed;
  let parts = "";
  const socket = platform.open(request, {
    ...events,
    onOpen: () => (probe === undefined ? events.onOpen() : socket.send(probe)),
    onText: (text) => {
      if (!isConfirmed) events.onOpen();
      isConfirmed = true;
      events.onPong();
      // JSON counts at three bytes per character. A part beyond the limit is passed on, and fails as invalid.
      if (text.startsWith(PART_PREFIX) && 3 * parts.length <= maxDecodedBytes()) {
        parts += text.slice(1);
      } else if (!isProbeAnswered && text.startsWith('{"endOfTopic"')) {
        // These answers are matched by order, so this one would be taken for that of a later request.
        isProbeAnswered = true;
      } else {
        const message = text.startsWith(LAST_PART_PREFIX) ? parts + text.slice(1) : text;
        parts = "";
        events.onText(message);
      }
    },
  });
  return socket;
}
