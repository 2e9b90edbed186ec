// Checks a decorated method against its definition at compile time.
import type { Observable } from "rxjs";
import type { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import type { PulsarContext } from "../context/pulsar-context.ts";

/**
 * Decorates a method that accepts the payload and returns `Reply`, directly or in a promise or an Observable. Types cannot
 * see `@Payload()`, so the first parameter that is not a context counts as the payload.
 *
 * @typeParam Payload the payload in a tuple. With a union of tuples, the method must accept one of them.
 */
export type PulsarHandlerDecorator<Payload extends [unknown], Reply = unknown> = <
  // biome-ignore lint/suspicious/noExplicitAny: `applyDecorators()` gets this constraint, which must pass both checks.
  Method extends (...args: any[]) => any,
>(
  target: object,
  // A mismatch in this argument gives the shortest error, and does not depend on `strictFunctionTypes`.
  method: true extends Accepts<Parameters<Method>, Payload>
    ? [Emitted<Awaited<ReturnType<Method>>>] extends [Reply]
      ? string | symbol
      : NameField<WrongField<Emitted<Awaited<ReturnType<Method>>>, Reply>> & {
          "the handler must reply with": Reply;
          "but it returns": ReturnType<Method>;
        }
    : NameField<WrongField<Payload[0], PayloadOf<Parameters<Method>>>> & {
        "the handler's first parameter, apart from a context, must accept": Payload[0];
      },
  descriptor: { readonly value?: Method } | object,
) => void;

/** @inline */
type Accepts<Given extends unknown[], Payload extends [unknown]> = unknown extends Payload[0]
  ? true
  : Payload extends [PayloadOf<Given>]
    ? true
    : false;

/** @inline */
type PayloadOf<Given extends unknown[]> = Given["length"] extends 0
  ? unknown
  : unknown extends Given[0]
    ? unknown
    : Given[0] extends PulsarContext | PulsarBatchContext | undefined
      ? Given["length"] extends 0 | 1
        ? unknown
        : Given[1]
      : Given[0];

/**
 * Comes first in the error, because the compiler truncates a long type.
 *
 * @inline
 */
type NameField<Field> = [Field] extends [never] ? unknown : { "mismatched field": Field };

/** @inline */
type WrongField<Source, Target> = [Source, Target] extends [readonly (infer From)[], readonly (infer To)[]]
  ? WrongKey<From, To, keyof To>
  : WrongKey<Source, Target, keyof Target>;

/** @inline */
type WrongKey<Source, Target, Key extends keyof Target> = [
  Extract<Source | Target, Iterable<unknown> | number | boolean>,
] extends [never]
  ? Key extends unknown
    ? Source extends object & Pick<Target, Key>
      ? never
      : Key
    : never
  : never;

/** @inline */
type Emitted<Result> = Result extends Observable<infer Value> ? Value : Result;
