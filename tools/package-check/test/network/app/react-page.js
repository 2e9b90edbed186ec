import { createElement, StrictMode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";

const root = createRoot(document.querySelector("main"));
const token = fetch("/tokens/react").then(async (response) => (await response.json()).token);
const getToken = () => token;

/** Lets the test mount and unmount a component under StrictMode. */
export function expose(component) {
  const render = (element) => flushSync(() => root.render(element));
  globalThis.mount = () => render(createElement(StrictMode, null, createElement(component, { getToken })));
  globalThis.unmount = () => render(null);
}
