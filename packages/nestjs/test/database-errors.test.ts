/* oxlint-disable typescript/no-misused-spread -- these filters spread errors on purpose */
import { BadRequestException, ConflictException, Controller, Module, UseFilters } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload, RpcException } from "@nestjs/microservices";
import { concat, type Observable, of, throwError } from "rxjs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { PulsarRequest, PulsarServer } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

/** Like TypeORM's, it repeats the fields of the driver's error. Like Drizzle's, its message has the query. */
class QueryFailedError extends Error {
  readonly query = "INSERT INTO users VALUES ($1)";
  readonly parameters = ["password-hash"];
  readonly code = "23505";
  readonly constraint = "users_email";
  readonly driverError = Object.assign(new Error("duplicate key"), { code: this.code, sql: this.query });
  override readonly message = `failed query: ${this.query}`;
}

/** Like pg's, for a statement that failed in a trigger. */
const pgError = (): Error =>
  Object.assign(new Error("null value"), {
    code,
    where: 'SQL statement "INSERT INTO audit"',
    routine: "ExecConstraints",
  });

class InvalidSearch extends RpcException {
  readonly query = "tea";

  constructor() {
    super({ query: "tea", message: "too short" });
  }
}

const code = "23505";
const INTERNAL = { status: "error", message: "Internal server error" };
const fail = (reply: unknown) => throwError(() => reply);
const raise = (error: unknown): never => {
  throw error;
};
const built = (fields: object) => Object.assign(new Error("secret"), fields);

// biome-ignore format: one row a line
const FILTERS: Readonly<Record<string, readonly [filter: (error: QueryFailedError) => unknown, reply: object, thrown?: () => Error]>> = {
  "returns it": [(error) => error, { error: { ...INTERNAL, code } }],
  "emits it": [(error) => of(error), { error: { ...INTERNAL, code } }],
  "rethrows it": [raise, { error: INTERNAL }],
  "rethrows it in an Observable": [fail, { error: INTERNAL }],
  "returns the driver's error": [(error) => error.driverError, { error: { ...INTERNAL, code } }],
  "adds fields to it": [(error) => Object.assign(error, { status: 409, hint: "sign in" }), { error: { ...INTERNAL, code, status: 409, hint: "sign in" } }],
  "wraps it in an error": [(error) => built({ cause: error, inner: error, hint: "sign in" }), { error: { ...INTERNAL, inner: { code }, hint: "sign in" } }],
  "copies it to an error": [built, { error: { ...INTERNAL, code } }],
  "spreads it": [(error) => fail({ ...error, message: "taken" }), { error: { code, message: "taken" } }],
  "spreads it into a value": [(error) => ({ ok: false, ...error }), { value: { ok: false, code } }],
  "spreads the driver's error": [(error) => fail({ ...error.driverError }), { error: { code } }],
  "clones it": [(error) => fail(JSON.parse(JSON.stringify(error))), { error: { code } }],
  "nests it": [(error) => fail({ errors: [{ cause: error }] }), { error: { errors: [{ cause: { code } }] } }],
  "nests it in a value": [(error) => ({ status: "error", error }), { value: { status: "error", error: { code } } }],
  "nests it in an RpcException": [(error) => raise(new RpcException({ error })), { error: { error: { code } } }],
  "spreads it into an RpcException": [(error) => new RpcException({ ...error }), { error: { code } }],
  "makes it an HttpException's response": [(error) => new BadRequestException(error), { error: { ...INTERNAL, name: "BadRequestException", status: 400, response: { code } } }],
  "makes it an HttpException's cause": [(cause) => new ConflictException({ message: "taken" }, { cause }), { error: { message: "taken", name: "ConflictException", status: 409, response: { message: "taken" } } }],
  "nests an RpcException that wraps it": [(error) => fail({ error: new RpcException(error) }), { error: { error: {} } }],
  "returns one error of several": [(error) => Reflect.get(error, "errors")[0], { error: { ...INTERNAL, code } }, () => new AggregateError([new QueryFailedError()])],
  "spreads one error of several": [(error) => fail({ ...Reflect.get(error, "errors")[0], message: "taken" }), { error: { code, message: "taken" } }, () => new AggregateError([new QueryFailedError()])],
  "spreads an RpcException that wraps it": [(error) => fail({ ...error }), { error: { error: { code } } }, () => new RpcException(new QueryFailedError())],
  "spreads an RpcException with its fields": [(error) => fail({ ...error }), { error: { error: "taken", message: "taken" } }, () => Object.assign(new RpcException("taken"), { query: "INSERT", parameters: ["hash"] })],
  "returns the error of its own query": [() => built({ code, sql: "INSERT INTO audit" }), { error: { ...INTERNAL, code } }],
  "spreads PostgreSQL's error": [(error) => fail({ ...error }), { error: { code } }, pgError],
  "passes on an RpcException that has a query": [() => undefined, { error: { query: "tea", message: "too short" } }, () => new InvalidSearch()],
  "picks its fields": [({ code, constraint }) => fail({ code, constraint }), { error: { code, constraint: "users_email" } }],
  "has a query of its own": [() => fail({ query: "tea", at: new Date(0) }), { error: { query: "tea", at: new Date(0).toJSON() } }],
};

it("gives a caller what a filter builds, but not the query of the error that it passes on", async () => {
  let current = (error: QueryFailedError): unknown => error;
  let create = (): Error => new QueryFailedError();

  @Controller()
  @UseFilters({ catch: (error: QueryFailedError) => current(error) })
  class Accounts {
    @PulsarRequest("accounts")
    create(@Payload() isStream: boolean): Observable<unknown> {
      return isStream ? concat(of(1), fail(create())) : raise(create());
    }
  }
  @Module({ controllers: [Accounts] })
  class AppModule {}
  const strategy = new PulsarServer({ client: pulsar.client, subscription: "s" });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  for (const [name, [filter, expected, thrown]] of Object.entries(FILTERS)) {
    current = filter;
    create = thrown ?? (() => new QueryFailedError());
    for (const isStream of [false, true]) {
      const reply = await pulsar.send("accounts", isStream).then(
        (value) => ({ value }),
        (error: unknown) => ({ error }),
      );
      expect.soft(reply, `a filter that ${name}`).toEqual(expected);
    }
  }
  await app.close();
});
