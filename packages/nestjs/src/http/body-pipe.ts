import {
  BadRequestException,
  type PipeTransform,
  UnprocessableEntityException,
  UnsupportedMediaTypeException,
} from "@nestjs/common";
import {
  bodyOfProblem,
  checkBody,
  damageCheckOf,
  jsonAsFormProblemOf,
  type Problem,
  secondValidationProblemOf,
  validatorOf,
  withExactDecimals,
} from "@pulsewire/client/internal";
import {
  type DefinitionParts,
  formatProblem,
  hasExactDecimals,
  invalidOption,
  isFamily,
  partsOf,
} from "@pulsewire/protocol/internal";
import type { RequestDefinition, TopicDefinition } from "@pulsewire/protocol/topics";
import { httpLog } from "./http-log.ts";

/** A pipe cannot see the request, so it cannot tell the two causes apart. */
const NO_BODY: Problem = {
  status: 400,
  code: "BODY_MISSING",
  detail: "The request has no body, or no parser accepts its Content-Type.",
};

const remedy = "to accept it, the server needs @RawBody() in place of @Body()";

const EXCEPTIONS: Readonly<Record<number, typeof BadRequestException>> = {
  400: BadRequestException,
  415: UnsupportedMediaTypeException,
};

/**
 * Validates an HTTP body against a topic or request definition, as in `@Body(new PulsarBodyPipe(orders))`. It returns the
 * validator's output, with the dates and bigints that came as JSON.
 *
 * An invalid body gets a 422 with `errors: [{ pointer, message }]`. So does an integer beyond 2^53 or a U+FFFD, which
 * the JSON parser may have changed. To accept those, pass the pipe to `@RawBody()`. A missing body gets a 400, and JSON
 * that is labelled as a form a 415. On Express, an empty JSON body counts as `{}`. A request without input needs no pipe.
 *
 * `publishTo()` and `requestFrom()` validate the result again, so the validator must accept its own output. If it would
 * change a `Date` of its own, as a fallback does, the pipe responds with 422 and logs the fault. Use `z.date()` or
 * `z.coerce.date()` instead of transforming a string.
 */
export class PulsarBodyPipe<Value = unknown> implements PipeTransform<unknown, Promise<Value>> {
  readonly #name: string;
  readonly #parts: DefinitionParts;

  /** @throws TypeError unless the argument is a definition, and not a whole family */
  constructor(definition: TopicDefinition<Value> | RequestDefinition<Value>) {
    const parts = partsOf(definition as unknown);
    if (parts === undefined) {
      const expected = "from defineTopic() or defineRequest(), as in new PulsarBodyPipe(orders)";
      throw new TypeError(formatProblem(invalidOption("the definition of a PulsarBodyPipe", definition, expected)));
    }
    if (isFamily(definition)) {
      const expected =
        "one without topicPer and the tenant's field, so that the body cannot choose the tenant; publish to for(id)";
      throw new TypeError(formatProblem({ option: "the definition of a PulsarBodyPipe", given: "a family", expected }));
    }
    this.#name = definition.name;
    this.#parts = parts;
  }

  async transform(body: unknown): Promise<Value> {
    // The validator's defaults must not replace a body that no parser has read, or that the wrong one has.
    const problem =
      body === undefined ? NO_BODY : (jsonAsFormProblemOf(body) ?? damageCheckOf({ body, remedy })?.(body));
    if (problem !== undefined) throw exceptionOf(problem);
    const validator = validatorOf(this.#parts);
    const rounding = hasExactDecimals(validator)
      ? withExactDecimals(validator, body, { body, remedy }).problem
      : undefined;
    if (rounding !== undefined) throw exceptionOf(rounding);
    await this.#parts.schema.load?.();
    const result = checkBody(this.#parts, body, this.#name);
    if (result.problem !== undefined) throw result.isFault ? this.#fault(result.problem) : exceptionOf(result.problem);
    const change = secondValidationProblemOf(this.#parts, body, result);
    if (change !== undefined) throw this.#fault(change);
    return result.value as Value;
  }

  #fault(problem: Problem): Error {
    httpLog.failure("exception", "PULSEWIRE_CALLBACK_FAILED", `the pipe for ${this.#name} failed`, problem.cause);
    return exceptionOf(problem);
  }
}

function exceptionOf(problem: Problem): Error {
  const Exception = EXCEPTIONS[problem.status] ?? UnprocessableEntityException;
  const exception = new Exception(bodyOfProblem(problem), { cause: problem.cause });
  // An application's own filter may show the message, which would otherwise be the class's name.
  exception.message = problem.detail;
  return exception;
}
