import { LauncherError } from "../errors.ts";

/** Returns a topic's admin path. Accepts short names (`my-topic`, `tenant/namespace/topic`). */
export function topicPath(topic: string): string {
  const match = /^(?:(persistent|non-persistent):\/\/)?(?:([^/]+)\/([^/]+)\/)?(.+)$/su.exec(topic);
  const name = match?.[4];
  if (name === undefined || (match?.[2] === undefined && name.includes("/"))) {
    throw new LauncherError("INVALID_OPTION", `invalid topic name "${topic}"`);
  }
  const parts = [match?.[1] ?? "persistent", match?.[2] ?? "public", match?.[3] ?? "default", name];
  return `/admin/v2/${parts.map(encodeURIComponent).join("/")}`;
}

export function namespacePath(namespace: string): string {
  const parts = namespace.split("/");
  if (parts.length !== 2 || parts.includes("")) {
    throw new LauncherError("INVALID_OPTION", `invalid namespace "${namespace}"; expected tenant/namespace`);
  }
  return `/admin/v2/namespaces/${parts.map(encodeURIComponent).join("/")}`;
}
