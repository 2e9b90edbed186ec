/**
 * A client for the event streams of `@pulsewire/express`. It does not load the WebSocket client.
 *
 * @module
 */
export { PulsarError } from "../errors.ts";
export type { StateChange } from "../session/session.ts";
export { followEvents } from "./follow-events.ts";
export type { EventGap, EventMessage, FollowEventsOptions } from "./follow-options.ts";
