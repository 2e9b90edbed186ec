/** The exit codes of `pulsewire`. A signal that cuts work short exits with 128 plus its number. */
export const EXIT = { failed: 1, usage: 2, unreachable: 3, notFound: 4, denied: 5, changes: 6, problems: 7 } as const;

/** An expected failure, which is reported without a stack trace. */
export class CommandError extends Error {
  override readonly name = "CommandError";
  readonly exitCode: number;

  constructor(message: string, exitCode: number = EXIT.failed) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Stops a command without a message, after a signal or when the reader of its output has gone. */
export class Stopped extends CommandError {}

/** The service URL and the admin URL name different clusters. No command may continue without the admin API then. */
export class TwoClustersError extends CommandError {}

const EXIT_BY_CODE: Readonly<Record<string, number>> = {
  INVALID_CONFIGURATION: EXIT.usage,
  INVALID_SERVICE_URL: EXIT.usage,
  INVALID_TOPIC_NAME: EXIT.usage,
  CONNECT: EXIT.unreachable,
  NOT_CONNECTED: EXIT.unreachable,
  TIMEOUT: EXIT.unreachable,
  TLS: EXIT.unreachable,
  NOT_FOUND: EXIT.notFound,
  TOPIC_NOT_FOUND: EXIT.notFound,
  SUBSCRIPTION_NOT_FOUND: EXIT.notFound,
  AUTHENTICATION: EXIT.denied,
  AUTHORIZATION: EXIT.denied,
};

export function codeOf(error: unknown): string | undefined {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : undefined;
}

export function exitCodeOf(error: unknown): number {
  return error instanceof CommandError ? error.exitCode : (EXIT_BY_CODE[codeOf(error) ?? ""] ?? EXIT.failed);
}
