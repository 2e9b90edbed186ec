import type { ReceiveOptions } from "@pulsewire/client";

const NO_TIMEOUT: ReceiveOptions = {};

export function receiveOptions(timeout: number | undefined): ReceiveOptions {
  return timeout !== undefined && timeout > 0 ? { timeoutMs: Math.ceil(timeout) } : NO_TIMEOUT;
}
