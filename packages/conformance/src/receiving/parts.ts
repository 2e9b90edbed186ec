import type { Part } from "./part.ts";
import { callerParts } from "./parts/callers.ts";
import { cliParts } from "./parts/cli.ts";
import { clientParts } from "./parts/client.ts";
import { expressParts } from "./parts/express.ts";
import { nestParts } from "./parts/nestjs.ts";
import { pulsarClientParts } from "./parts/pulsar-client.ts";
import { webSocketParts } from "./parts/websocket.ts";

/** The rows of the table. */
export const PARTS: readonly Part[] = [
  ...clientParts,
  ...callerParts,
  ...pulsarClientParts,
  ...nestParts,
  ...expressParts,
  ...webSocketParts,
  ...cliParts,
];
