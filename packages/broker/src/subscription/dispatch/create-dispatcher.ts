import type { SharingMode } from "../subscription-type.ts";
import type { DispatchHost } from "./dispatch-source.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { KeySharedDispatcher } from "./key-shared-dispatcher.ts";
import { SharedDispatcher } from "./shared-dispatcher.ts";
import { SingleActiveDispatcher } from "./single-active-dispatcher.ts";

export function createDispatcher(host: DispatchHost, mode: SharingMode): Dispatcher {
  switch (mode.type) {
    case "Exclusive":
    case "Failover":
      return new SingleActiveDispatcher(host, mode.type);
    case "Shared":
      return new SharedDispatcher(host);
    case "Key_Shared":
      return new KeySharedDispatcher(host, mode);
  }
}
