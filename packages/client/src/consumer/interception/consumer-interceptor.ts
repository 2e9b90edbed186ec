export type { ConsumerInterceptor } from "../interceptors.ts";
