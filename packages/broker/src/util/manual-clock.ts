export { ManualClock } from "@pulsewire/protocol/internal";
