import type { CommandWatchTopicListClose } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

/** Closing an unknown watcher succeeds. */
export function onWatchTopicListClose({ connection, watchers }: Session, body: CommandWatchTopicListClose): void {
  watchers.get(body.watcherId)?.();
  watchers.delete(body.watcherId);
  connection.send("SUCCESS", { requestId: body.requestId });
}
