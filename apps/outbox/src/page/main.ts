import { followEvents } from "@pulsewire/websocket/events";
import { type OrderState, updatesTopic } from "../topics.ts";

const orders = new Map<string, OrderState>();

/** Keeps the newer state. An event can be older than the snapshot, or than an event from another relay. */
function upsert(order: OrderState): void {
  if (order.version > (orders.get(order.id)?.version ?? 0)) orders.set(order.id, order);
}

function element(id: string): HTMLElement {
  return document.getElementById(id) as HTMLElement;
}

/** Uses `textContent`, so that a user's text is never read as HTML. */
function render(): void {
  const items = [...orders.values()]
    .sort((a, b) => a.id.localeCompare(b.id))
    .map(({ id, cents, status }) =>
      Object.assign(document.createElement("li"), { textContent: `${id}: ${cents} cents, ${status}` }),
    );
  element("orders").replaceChildren(...items);
  // This cookie belongs to the stand-in in sign-in.ts.
  element("customer").textContent = new URLSearchParams(document.cookie.replaceAll("; ", "&")).get("customer");
  element("account").hidden = false;
}

followEvents("/my/orders", {
  topic: updatesTopic,
  pauseWhenHidden: true,
  onSnapshot(snapshot) {
    orders.clear();
    snapshot.forEach(upsert);
    render();
  },
  onMessage({ value }) {
    if (value !== null) upsert(value);
    render();
  },
  onStateChange({ state }) {
    element("status").textContent = state === "ready" ? "Live" : "Connecting…";
  },
}).catch((error) => {
  element("account").hidden = true;
  element("status").textContent = error.code === "AUTHENTICATION" ? "Please sign in." : error.message;
});

const results: Record<number, string> = {
  200: "Already placed.",
  201: "Placed.",
  400: "Invalid.",
  409: "That id is taken.",
};

/** The new order reaches the list through the stream, like every other change. */
async function placeOrder(form: FormData): Promise<void> {
  const body = JSON.stringify({ id: form.get("orderId"), cents: Number(form.get("cents")) });
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body };
  const response = await fetch("/orders", request).catch(() => Response.error());
  element("result").textContent = results[response.status] ?? "Not confirmed. Try again with the same id.";
}

element("order").addEventListener("submit", (event) => {
  event.preventDefault();
  void placeOrder(new FormData(event.target as HTMLFormElement));
});
