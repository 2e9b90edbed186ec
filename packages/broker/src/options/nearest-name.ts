export { nearestName } from "@pulsewire/protocol/internal";
