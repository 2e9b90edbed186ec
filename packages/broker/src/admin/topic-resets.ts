import { escapeControls } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import { RESET_PATH } from "../schema/topic-resets.ts";
import type { Handler, Route } from "./router.ts";

const EXPIRED = "This command has expired, so nothing was reset. Start your program again to get a new one.\n";

/** Responds with text for a terminal. The code takes the place of credentials. */
export function topicResetRoutes({ resets }: BrokerCore): Route[] {
  if (resets === undefined) return [];
  const handle: Handler = (request) => {
    const lines = resets.reset(request.param("code")).map((topic) => `Reset ${escapeControls(topic)}\n`);
    const headers = { "content-type": "text/plain; charset=utf-8" };
    if (lines.length === 0) return { status: 404, headers, body: EXPIRED };
    return { status: 200, headers, body: `${lines.join("")}Restart the programs that use the topic.\n` };
  };
  return [{ method: "POST", pattern: `${RESET_PATH}/:code`, access: "public", handle }];
}
