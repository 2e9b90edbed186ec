import { followEvents } from "@pulsewire/websocket/events";
import { type OrderState, updatesTopic } from "../topics.ts";

const states: Record<string, string> = { ready: "Live", reconnecting: "Disconnected. Reconnecting…" };

const orders = new Map<string, OrderState>();
/** The customer that this page shows. Each request names them, and the API refuses it if the sign-in has changed. */
let customer = "";
let stream = new AbortController();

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
  element("account").hidden = false;
}

/** This cookie belongs to the stand-in in sign-in.ts. Another window can change it at any time. */
function signedInCustomer(): string {
  return new URLSearchParams(document.cookie.replaceAll("; ", "&")).get("customer") ?? "";
}

/** Shows the signed-in customer's orders, in place of any earlier customer's. */
function showAccount(): void {
  stream.abort();
  stream = new AbortController();
  customer = signedInCustomer();
  element("account").hidden = true;
  element("customer").textContent = customer;
  element("result").textContent = "";
  // Otherwise a second click would bill the new customer for the previous one's order.
  (element("order") as HTMLFormElement).reset();

  followEvents(`/my/orders?${new URLSearchParams({ customer })}`, {
    topic: updatesTopic,
    signal: stream.signal,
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
      element("status").textContent = states[state] ?? "Connecting…";
    },
  }).catch((error) => {
    element("account").hidden = true;
    element("status").textContent = error.code === "AUTHENTICATION" ? "Please sign in." : error.message;
    if (customer !== signedInCustomer()) showAccount();
  });
}

const results: Record<number, string> = {
  200: "Already placed.",
  201: "Placed.",
  400: "Not placed. Check the format of both fields.",
  401: "Not placed, because the sign-in has changed. Check the name above.",
  409: "That id is taken.",
};

/** The new order reaches the list through the stream, like every other change. */
async function placeOrder(form: FormData): Promise<void> {
  const body = JSON.stringify({ id: form.get("orderId"), cents: Number(form.get("cents")) });
  const headers = { "Content-Type": "application/json" };
  const request = { method: "POST", headers, body, signal: AbortSignal.timeout(30_000) };
  element("result").textContent = "Placing…";
  const response = await fetch(`/orders?${new URLSearchParams({ customer })}`, request).catch(() => Response.error());
  if (response.status === 401) showAccount();
  element("result").textContent = results[response.status] ?? "Not confirmed. Try again with the same id.";
}

showAccount();
element("order").addEventListener("submit", (event) => {
  event.preventDefault();
  void placeOrder(new FormData(event.target as HTMLFormElement));
});
