/** An admin REST response. The body is parsed if it is JSON. */
export interface RestResponse {
  readonly status: number;
  readonly body: unknown;
}

/** Sends an admin REST request. Accepts any status and does not follow redirects. */
export async function rest(adminUrl: string, method: string, path: string, body?: unknown): Promise<RestResponse> {
  const response = await fetch(new URL(path, adminUrl), {
    method,
    redirect: "manual",
    ...(body === undefined ? {} : { body: JSON.stringify(body), headers: { "content-type": "application/json" } }),
  });
  const text = await response.text();
  return { status: response.status, body: parsed(text) };
}

function parsed(text: string): unknown {
  if (text === "") return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}
