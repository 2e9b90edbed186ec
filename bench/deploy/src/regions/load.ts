/** Each route gets 50 calls a second. */
const INTERVAL_MS = 20;

export const ROUTES = ["orders", "prices", "tasks"] as const;

export interface Call {
  readonly route: (typeof ROUTES)[number];
  readonly key: string;
  readonly startedAt: number;
  endedAt?: number;
  isOk?: boolean;
  status?: number;
  answer?: string;
}

/** Calls the API at a steady rate, whether or not it answers. No call is retried. */
export class Load {
  readonly calls: Call[] = [];
  #timer: NodeJS.Timeout | undefined;

  start(url: string): void {
    this.#timer = setInterval(() => {
      for (const route of ROUTES) void this.#call(url, route);
    }, INTERVAL_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  succeeded(route: Call["route"]): Call[] {
    return this.calls.filter((call) => call.route === route && call.isOk);
  }

  async #call(url: string, route: Call["route"]): Promise<void> {
    const call: Call = { route, key: `${route}-${this.calls.length}`, startedAt: Date.now() };
    this.calls.push(call);
    try {
      const response = await fetch(`${url}/${route}`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ key: call.key, version: 1 }),
      });
      call.answer = await response.text();
      call.status = response.status;
      call.isOk = response.ok;
    } catch (error) {
      call.answer = String(error);
      call.isOk = false;
    }
    call.endedAt = Date.now();
  }
}
