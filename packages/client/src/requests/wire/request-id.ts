// A request's id is a version 8 UUID whose first 48 bits name its caller, so that replicas can share a reply topic.
import { randomUUID } from "node:crypto";

const VERSION_INDEX = 14;

export function newCallerId(): string {
  return randomUUID().slice(0, VERSION_INDEX);
}

/** @param callerId empty for an id that names no caller */
export function newRequestId(callerId: string): string {
  return callerId === "" ? randomUUID() : `${callerId}8${randomUUID().slice(VERSION_INDEX + 1)}`;
}

/** Returns an empty string for the ids of older releases and of other clients. */
export function callerIdOf(id: string): string {
  return id.length === 36 && id[VERSION_INDEX] === "8" && id[VERSION_INDEX - 1] === "-"
    ? id.slice(0, VERSION_INDEX)
    : "";
}
