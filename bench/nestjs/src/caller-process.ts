import { openCaller } from "./caller.ts";
import { type Case, measure } from "./measure.ts";
import { startService } from "./processes.ts";
import type { Target } from "./transports.ts";

// Starts a service and calls it on request. Transports get a process each, because one could slow down the others, for
// example by enabling promise hooks.
const target = JSON.parse(process.argv[2] ?? "") as Target;
const service = await startService(target);
const caller = await openCaller(target);
process.on("message", ([what, calls]: [Case, number]) => {
  void measure(what, calls, caller, service, target.brokerPid).then((outcome) => process.send?.(outcome));
});
// The service exits when its parent does.
process.on("disconnect", () => process.exit());
process.send?.("ready");
