export { type LogFields, type Logger, silentLogger } from "@pulsewire/protocol/internal";
