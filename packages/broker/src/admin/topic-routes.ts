import type { Access } from "./access.ts";
import type { Handler, Method, Route } from "./router.ts";

/** Creates a route for both persistent and non-persistent topics. `suffix` follows the topic name. */
export function topicRoute(method: Method, suffix: string, access: Access, handle: Handler): Route[] {
  return ["persistent", "non-persistent"].map((domain) => ({
    method,
    pattern: `/admin/v2/:domain(${domain})/:tenant/:namespace/:topic${suffix}`,
    access,
    handle,
  }));
}
