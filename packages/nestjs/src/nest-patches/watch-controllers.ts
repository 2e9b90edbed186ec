import type { Server } from "@nestjs/microservices";
import { ListenersController } from "@nestjs/microservices/listeners-controller.js";
import { hasLostPatterns } from "../options/decorators.ts";

/** A decorated method of a controller, for any transport. */
export interface DeclaredHandler {
  /** The class and method. */
  readonly name: string;
  /** The class. */
  readonly controller: string;
  /** How many instances of the controller the server has. Nest creates one for each module that lists it. */
  readonly copies: number;
  /** The decorator's options. Nest registers each pattern of each copy with this object. */
  readonly options: { readonly name?: unknown } | undefined;
  readonly transport: Server["transportId"];
  /** Whether this process has a server for that transport and controller. */
  readonly isServed: boolean;
  /** Whether one handler decorator has replaced another on the method. */
  readonly hasLostPatterns: boolean;
  /** Empty without `emitDecoratorMetadata`. */
  readonly parameterTypes: readonly unknown[];
}

interface ExploredHandler {
  readonly methodKey: string;
  readonly transport: Server["transportId"];
  readonly extras?: DeclaredHandler["options"];
}

/** The members of Nest 11 and 12 that are used here. */
interface Listeners {
  readonly metadataExplorer?: { explore?(instance: object): ExploredHandler[] };
  registerPatternHandlers: (this: Listeners, wrapper: { instance?: object }, server: Server, ...rest: never[]) => void;
}

const controllersByServer: WeakMap<Server, Map<object, Listeners>> = new WeakMap();
const transportsByClass: WeakMap<object, Set<unknown>> = new WeakMap();

/**
 * Records the controllers that Nest offers to each server. A transport otherwise sees neither the methods behind its
 * handlers nor the handlers of other transports. Call once, before any server is connected.
 */
export function watchControllers(): void {
  const prototype = ListenersController.prototype as unknown as Listeners;
  const { registerPatternHandlers } = prototype;
  prototype.registerPatternHandlers = function (wrapper, server, ...rest) {
    const { instance } = wrapper;
    if (instance?.constructor !== undefined) {
      const type = instance.constructor;
      controllersByServer.set(server, (controllersByServer.get(server) ?? new Map()).set(instance, this));
      transportsByClass.set(type, (transportsByClass.get(type) ?? new Set()).add(server.transportId));
    }
    return registerPatternHandlers.call(this, wrapper, server, ...rest);
  };
}

export function declaredHandlersOf(server: Server): DeclaredHandler[] {
  const controllers = [...(controllersByServer.get(server) ?? [])];
  return controllers.flatMap(([instance, { metadataExplorer }]) =>
    (metadataExplorer?.explore?.(instance) ?? []).map(({ methodKey, transport, extras }) => ({
      name: `${instance.constructor.name}.${methodKey}`,
      controller: instance.constructor.name,
      copies: controllers.filter(([other]) => other.constructor === instance.constructor).length,
      options: extras,
      transport,
      isServed: transportsByClass.get(instance.constructor)?.has(transport) === true,
      hasLostPatterns: hasLostPatterns(Reflect.get(instance, methodKey)),
      parameterTypes: Reflect.getMetadata("design:paramtypes", instance, methodKey) ?? [],
    })),
  );
}
