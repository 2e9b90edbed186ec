export type { RedeliveryBackoff } from "../options/redelivery-backoff.ts";
