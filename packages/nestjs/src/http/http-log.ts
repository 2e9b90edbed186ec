import { OperatorLog } from "@pulsewire/client/internal";
import { loggerOf } from "../logger.ts";

/** All pipes and filters share it, and so its limits on repeats. */
export const httpLog: OperatorLog = new OperatorLog("the HTTP routes", loggerOf("PulsarHttp"));
