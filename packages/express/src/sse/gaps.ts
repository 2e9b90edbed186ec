// Shared with the gateway's readers. A gap's JSON form is the data of a `pulsewire-gap` event.

export { SkippedEntries } from "@pulsewire/client/internal";
export { Gap } from "@pulsewire/protocol/internal";
