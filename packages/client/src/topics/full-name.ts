export { fullName } from "@pulsewire/protocol/internal";
