import type { ReceiveOptions } from "@pulsewire/client";

const FOR_EVER: ReceiveOptions = {};

export function receiveOptions(timeout: number | undefined): ReceiveOptions {
  return timeout !== undefined && timeout > 0 ? { timeoutMs: Math.ceil(timeout) } : FOR_EVER;
}
