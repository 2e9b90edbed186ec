export { AsyncManualClock as ManualClock, flushPromises as reactions } from "@pulsewire/protocol/internal";
