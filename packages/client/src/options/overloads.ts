// Lets a call try only the overload that it means. If several fail, the compiler reports "No overload matches this call",
// often with the wrong one's error. It does not count an overload that needs more arguments.

/**
 * Infers an argument's own type. The mapped type also works while its callbacks have no parameter types yet. Do not
 * intersect it with a union: the compiler would infer only one member of an argument that is also a union.
 *
 * @inline
 */
export type Infer<Given> = [Given] extends [unknown] ? unknown : Given & Readonly<Given>;

/**
 * `Type`, or `Fallback` in generic code, where `Type` is an unresolved conditional that would accept nothing. There the
 * compiler uses the key's constraint, which leaves out an `any` branch.
 *
 * @inline
 */
export type UnlessGeneric<Type, Fallback> = {
  [resolved: number]: Type;
  generic: Fallback;
  // biome-ignore lint/suspicious/noExplicitAny: selects the index signature
}[[Type] extends [unknown] ? any : "generic"];

/**
 * An overload's last parameters. They are `Rest`, unless `Given` is certain to be `Other`, which another overload takes.
 * `Given` is unknown in `Parameters<>` and in a call with type arguments.
 *
 * @inline
 */
export type SkipIf<Given, Other, Rest extends unknown[] = []> = UnlessGeneric<
  unknown extends Given
    ? Rest
    : [Given] extends [never]
      ? Rest
      : true extends IsOneOf<WithoutAny<Given>, Other>
        ? [never, never]
        : Rest,
  Rest
>;

/** @inline */
type IsOneOf<Given, Other> = Other extends unknown ? ([Given] extends [Other] ? true : false) : never;

/**
 * An option of type `any` fits every overload.
 *
 * @inline
 */
type WithoutAny<Given> = { [Key in keyof Given]: unknown extends Given[Key] ? unknown : Given[Key] };
