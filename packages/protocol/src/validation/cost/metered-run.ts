// Estimates the memory of Zod's and Valibot's issues as each schema returns them, and stops the validator at the limit.
import { isPromise } from "../../internal/is-promise.ts";
import { type Budget, ISSUE_BYTES, STEP_BYTES } from "./budget.ts";
import { withWrappedSchemas } from "./wrap-schemas.ts";

interface Issue {
  readonly message?: string;
  readonly expected?: string;
  readonly unionErrors?: readonly unknown[];
  readonly path?: readonly unknown[];
  /** The options of a Zod enum, which its message lists. */
  readonly values?: readonly unknown[];
}

/** The argument or the result of a schema. Only Zod 3 has `status`, `path` and `parent`. */
interface Payload extends Issue {
  issues?: Issue[];
  readonly status?: string;
  readonly parent?: { readonly common: { readonly issues: readonly Issue[] } };
}

/** Estimated heap bytes of one copy of an issue. In a recursive schema, Zod keeps a copy for every level above it. */
const COPY_BYTES = 176;
const SLOT_BYTES = 8;
/**
 * After the validator is stopped, this many skipped schemas in a row report an issue, so that no refinement or
 * transform runs on their unchecked values. Only a list has more parts, and the issues of its first items are enough.
 */
const MAX_FAILED_SKIPS = 500;
/** The call stack must keep room for this many arguments. */
const RESERVED_SLOTS = 8192;
/** The levels of nested schemas between two checks of the call stack. */
const LEVELS_PER_CHECK = 32;

/**
 * Calls `run`, and stops the validator once its issues exceed the budget.
 *
 * @throws the budget's error, or RangeError if the call stack is nearly full
 */
export function runMetered<T>(validator: object, budget: Budget, run: () => T): T {
  let heldBytes = 0;
  let totalBytes = 0;
  let heldIssues = 0;
  let depth = 0;
  // The values of `heldBytes` and `heldIssues` when each running schema started, indexed by depth.
  const bytesAtStart: number[] = [];
  const issuesAtStart: number[] = [];
  let safeDepth = 4 * LEVELS_PER_CHECK;
  let skips = 0;
  let failure: unknown;

  function before(input: Payload): Payload | undefined {
    if (depth >= safeDepth) {
      safeDepth += LEVELS_PER_CHECK;
      failure ??= stackOverflow();
    }
    if (failure) return stop(input, skips++ < MAX_FAILED_SKIPS);
    bytesAtStart[depth] = heldBytes;
    issuesAtStart[depth++] = heldIssues;
    return undefined;
  }

  function after(result: Payload, input: Payload, context: unknown): Payload {
    const bytesBefore = bytesAtStart[--depth] ?? 0;
    const issuesBefore = issuesAtStart[depth] ?? 0;
    const counted = heldIssues - issuesBefore;
    // Zod 3 only says whether a schema has issues.
    const { issues, status = "valid" } = result;
    const count = issues?.length ?? (status === "valid" ? 0 : counted || 1);
    if (count > 0) {
      const bytes =
        Math.max(0, count - counted) * ISSUE_BYTES +
        zod3Bytes(input, count > counted) +
        bytesPerLevel(issues ?? [], context);
      heldBytes += bytes;
      totalBytes += bytes;
      failure ??= budget(heldBytes, totalBytes);
    } else {
      // A union or a fallback has discarded the issues of its parts, if they had any.
      heldBytes = bytesBefore;
    }
    heldIssues = issuesBefore + count;
    if (!failure) return result;
    skips = 0;
    return isPromise(result) ? result : stop(input, true);
  }

  function stop(input: Payload, isInvalid: boolean): Payload {
    // Zod 4 is stopped with a result, because after an exception it would never free its partial output.
    if (!("_zod" in validator)) throw failure;
    input.issues = isInvalid ? [{ code: "custom", message: "stopped" } as Issue] : [];
    return input;
  }

  const result = withWrappedSchemas(validator, { before, after }, run);
  if (!failure) return result;
  if (isPromise(result)) result.catch(() => {});
  throw failure;
}

/**
 * Returns the extra heap bytes of Zod 3's latest issue. It holds its whole path, two strings that may list an enum's
 * options, and an Error for each branch of a union.
 */
function zod3Bytes({ path, parent }: Payload, isNew: boolean): number {
  const issue = parent?.common.issues.at(-1);
  if (!issue || !path || !(isNew || issue.path?.length === path.length)) return 0;
  const { message = "", expected, unionErrors = [] } = issue;
  return STEP_BYTES * path.length + message.length + (expected?.length ?? 0) + ISSUE_BYTES * unionErrors.length;
}

/** Returns the heap bytes that one level of nesting adds by extending or copying the paths of the issues below it. */
function bytesPerLevel(issues: readonly Issue[], context: unknown): number {
  let bytes = "~memo" in Object(context) ? COPY_BYTES * issues.length : 0;
  for (const { path, values } of issues) bytes += SLOT_BYTES * ((path?.length ?? 0) + (values?.length ?? 0));
  // The bytes count twice, because an array in a field is a level too, but is not wrapped and so not measured.
  return 2 * bytes;
}

function stackOverflow(): unknown {
  try {
    return Reflect.apply(() => undefined, undefined, { length: RESERVED_SLOTS });
  } catch (error) {
    return error;
  }
}
