export {
  clearInterval,
  clearTimeout,
  monotonicNow,
  nextTick,
  queueMicrotask,
  setImmediate,
  setInterval,
  setTimeout,
} from "@pulsewire/protocol/internal";
