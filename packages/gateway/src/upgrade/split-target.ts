export function splitTarget(target = "/"): [path: string, query: URLSearchParams] {
  const at = target.indexOf("?");
  return at < 0 ? [target, new URLSearchParams()] : [target.slice(0, at), new URLSearchParams(target.slice(at + 1))];
}
