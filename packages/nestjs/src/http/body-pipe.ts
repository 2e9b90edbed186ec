import { HttpException, type PipeTransform, UnprocessableEntityException } from "@nestjs/common";
import { bodyOfProblem, checkBody, type Problem, roundingProblemOf, schemaMismatch } from "@pulsewire/client/internal";
import {
  type DefinitionParts,
  formatProblem,
  invalidOption,
  isOwnException,
  partsOf,
  type StandardValidator,
  validate,
} from "@pulsewire/protocol/internal";
import type { RequestDefinition, TopicDefinition } from "@pulsewire/protocol/topics";
import { httpLog } from "./http-log.ts";

/**
 * Validates an HTTP body against a topic or request definition, as in `@Body(new PulsarBodyPipe(orders))`. It returns the
 * validator's output, with the dates and bigints that came as JSON.
 *
 * An invalid body gets a 422 with `errors: [{ pointer, message }]`. So does an integer beyond 2^53, which the JSON parser
 * may have rounded.
 *
 * `publishTo()` and `requestFrom()` validate the result again, so the validator must accept its own output.
 */
export class PulsarBodyPipe<Value = unknown> implements PipeTransform<unknown, Promise<Value>> {
  readonly #name: string;
  readonly #parts: DefinitionParts;

  /** @throws TypeError unless the argument is a definition */
  constructor(definition: TopicDefinition<Value> | RequestDefinition<Value>) {
    const parts = partsOf(definition as unknown);
    if (parts === undefined) {
      const expected = "from defineTopic() or defineRequest(), as in new PulsarBodyPipe(orders)";
      throw new TypeError(formatProblem(invalidOption("the definition of a PulsarBodyPipe", definition, expected)));
    }
    this.#name = definition.name;
    this.#parts = parts;
  }

  async transform(body: unknown): Promise<Value> {
    const { schema, validator, reply } = this.#parts;
    await schema.load?.();
    if (body === undefined && reply !== undefined && validator !== undefined) return this.#withoutInput(validator);
    const rounding = roundingProblemOf(body, body);
    if (rounding !== undefined) return this.#refuse(rounding, false);
    const result = checkBody(this.#parts, body);
    return result.problem === undefined ? (result.value as Value) : this.#refuse(result.problem, result.isFault);
  }

  /** Unlike an event, a request may have no value. */
  #withoutInput(validator: StandardValidator): Value {
    try {
      return validate(validator, undefined, this.#parts.maxValidationBytes) as Value;
    } catch (cause) {
      return this.#refuse(schemaMismatch(cause), isOwnException(cause));
    }
  }

  #refuse(problem: Problem, isFault: boolean | undefined): never {
    const { status, detail, cause } = problem;
    if (isFault) httpLog.failure("exception", "PULSEWIRE_CALLBACK_FAILED", `the pipe for ${this.#name} failed`, cause);
    const body = bodyOfProblem(problem);
    const exception =
      status === 422 ? new UnprocessableEntityException(body, { cause }) : new HttpException(body, status, { cause });
    // An application's own filter may show the message, which would otherwise be the class's name.
    exception.message = detail;
    throw exception;
  }
}
