export { anySignal } from "@pulsewire/protocol/internal";
