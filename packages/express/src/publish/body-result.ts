// Checks the result of a `body` function against the topic's definition at compile time. The route validates and
// converts that result, so its type only has to overlap with the definition's.
import type { UnlessGeneric } from "@pulsewire/client/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";

/**
 * What `body` may return in these options: anything, or a type that names the problem in the compiler's error. It is
 * public only because a user's declaration file may mention it.
 *
 * @hidden
 */
export type BodyResult<Options> = UnlessGeneric<
  [Options] extends [infer Known] ? Refusal<BodyProblem<Known>> : never,
  unknown
>;

type Refusal<Found> = [Found] extends [never] ? unknown : { "does not fit the topic": Found };

/** `validate` may turn any result into a valid value, and bytes are parsed as JSON. */
type BodyProblem<Options> = "validate" extends keyof Options
  ? never
  : Options extends { readonly topic: infer Topic; readonly body: (request: never) => infer Result }
    ? [Extract<Awaited<Result>, Uint8Array>] extends [never]
      ? TopicProblem<Awaited<Result>, Topic extends (request: never) => infer Chosen ? Awaited<Chosen> : Topic>
      : never
    : never;

type TopicProblem<Result, Topic> = string extends TypesOf<Topic>["lenient"]
  ? never
  : Problem<Result, TypesOf<Topic>["input"], "body", [], TypesOf<Topic>["lenient"]>;

type TypesOf<Topic> =
  Topic extends TopicDefinition<unknown, infer Input, infer Lenient>
    ? { input: Input; lenient: Lenient }
    : { input: unknown; lenient: string };

/** Is `never` if any member of `Given` may be any member of `Wanted`. The depth limit ends recursive types. */
type Problem<Given, Wanted, Path extends string, Depth extends 0[], Lenient = never> = Depth["length"] extends 5
  ? never
  : unknown extends Given | Wanted
    ? never
    : UnlessOneFits<
        Given extends unknown
          ? Wanted extends unknown
            ? [MemberProblem<Given, Wanted, Path, [...Depth, 0], Lenient>]
            : never
          : never,
        `${Path} does not match`
      >;

/** Prefers a field's problem to the mismatch with another member, such as `undefined`. */
type UnlessOneFits<Results extends [unknown], Mismatch> = [Results] extends [never]
  ? never
  : true extends (Results extends [never] ? true : false)
    ? never
    : Results[0] extends false
      ? Mismatch
      : Exclude<Results[0], false>;

/** Is `false` for another kind of value. Null may count as missing. */
type MemberProblem<Given, Wanted, Path extends string, Depth extends 0[], Lenient> = Given extends
  | Wanted
  | { toJSON(): unknown }
  | null
  | undefined
  ? never
  : true extends IsWider<Given, Wanted>
    ? never
    : Wanted extends Scalar | Date | null | undefined
      ? true extends MayBecome<Given, Wanted>
        ? never
        : false
      : Given extends Scalar
        ? false
        : Wanted extends readonly (infer Item)[]
          ? Given extends ArrayLike<infer Element>
            ? Problem<Element, Item, `${Path}[]`, Depth, Lenient>
            : false
          : FieldProblem<Given, Wanted, Exclude<keyof Wanted, Lenient>, Path, Depth>;

/** A missing field does not count: the type of `{ ...request.params, id }` has only `id`, and `whenMissing` adds fields. */
type FieldProblem<
  Given,
  Wanted,
  Key extends keyof Wanted,
  Path extends string,
  Depth extends 0[],
> = Key extends string & keyof Given
  ? string extends Key
    ? never
    : Problem<Given[Key], Wanted[Key], `${Path}.${Key}`, Depth>
  : never;

/** Covers `object`, `Iterable<string>` for an array, and the like. */
type IsWider<Given, Wanted> = [keyof Given] extends [never] ? true : Wanted extends Given ? true : false;

type Scalar = string | number | bigint | boolean;

/** Covers JSON forms, and a request's strings that a middleware has converted without changing their type. */
type MayBecome<Given, Wanted> = Given extends string
  ? Wanted extends string
    ? IsLiteral<Given> | IsLiteral<Wanted> extends true
      ? `${Given}` extends `${Wanted}`
        ? true
        : false
      : true
    : Wanted extends Scalar | Date
      ? true
      : false
  : Given extends number | bigint
    ? Wanted extends number | bigint | Date | boolean
      ? true
      : false
    : Given | Wanted extends boolean
      ? true
      : false;

/** Is false for `string`, a branded string and a pattern. */
type IsLiteral<Text extends string> = Record<never, never> extends Record<Text, true> ? false : true;
