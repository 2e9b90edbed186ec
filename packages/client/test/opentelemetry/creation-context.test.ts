import { AsyncLocalStorage } from "node:async_hooks";
import { type Context, context, createContextKey, propagation, ROOT_CONTEXT } from "@opentelemetry/api";
import { afterEach, expect, it } from "vitest";
import { injectContext } from "../../src/opentelemetry/creation-context.ts";

const TRACE = createContextKey("trace");
const SCOPE = createContextKey("scope");

function injectWith(accepts: (given: Context) => boolean): unknown {
  propagation.setGlobalPropagator({
    fields: () => ["trace"],
    extract: (given) => given,
    inject(given, carrier, setter) {
      if (accepts(given)) setter.set(carrier, "trace", String(given.getValue(TRACE)));
    },
  });
  return injectContext({ value: "a" }, ROOT_CONTEXT.setValue(TRACE, "t1")).properties;
}

afterEach(() => {
  context.disable();
  propagation.disable();
});

it("injects with an SDK that, like Sentry 11, derives each active context and propagates no other", () => {
  const storage = new AsyncLocalStorage<Context>();
  context.setGlobalContextManager({
    active: () => storage.getStore() ?? ROOT_CONTEXT,
    with: (given, action, self, ...args) => storage.run(given.setValue(SCOPE, {}), () => action.apply(self, args)),
    bind: (_, target) => target,
    enable() {
      return this;
    },
    disable() {
      return this;
    },
  });
  expect(injectWith((given) => given === context.active())).toEqual({ trace: "t1" });
});

it("injects without a context manager", () => {
  expect(injectWith(() => true)).toEqual({ trace: "t1" });
});
