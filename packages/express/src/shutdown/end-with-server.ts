import { ServerStreams } from "@pulsewire/client/internal";
import type { Response } from "express";
import { whenClosed } from "../http/when-closed.ts";

/** Calls `end` if a NestJS application closes the response's server, and closes the connection after the response. */
export function endWithServer(response: Response, end: () => void): void {
  const { socket } = response.req;
  const remove = ServerStreams.add(socket, () => {
    whenClosed(response, () => socket.end());
    end();
  });
  whenClosed(response, remove);
}
