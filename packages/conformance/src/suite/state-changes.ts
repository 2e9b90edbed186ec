import type { Consumer, Producer, Reader, TableView } from "@pulsewire/client";

type Stateful =
  | Pick<Producer<unknown>, "on">
  | Pick<Consumer<unknown>, "on">
  | Pick<Reader<unknown>, "on">
  | Pick<TableView<unknown>, "on">;

/** Resolves when a producer, consumer or reader next enters a state. */
export async function nextState(of: Stateful, wanted: "ready" | "reconnecting" | "failed" | "closed"): Promise<void> {
  await new Promise<void>((resolve) => {
    const listen = of.on as Pick<Producer<unknown>, "on">["on"];
    const remove = listen.call(of, "stateChange", (change: { readonly state: string }) => {
      if (change.state !== wanted) return;
      remove();
      resolve();
    });
  });
}

/** Resolves once a producer, consumer or reader is ready, or immediately if it already is. */
export async function untilReady(of: Stateful & { readonly state: string }): Promise<void> {
  if (of.state !== "ready") await nextState(of, "ready");
}
