import { createInterface } from "node:readline/promises";
import { formatJson, untilAborted } from "@pulsewire/protocol/internal";
import { CommandError, codeOf, EXIT, Stopped } from "../errors.ts";
import { escapeControls } from "./escape.ts";
import { type Row, table } from "./text.ts";

const CLEAR_LINE = "\r\x1b[K";
const PROGRESS_INTERVAL_MS = 250;

/** Writes results to standard output, and notes, questions and progress to standard error. Escapes all text. */
export class Terminal {
  readonly isJson: boolean;
  readonly #signal: AbortSignal;
  #progress: NodeJS.Timeout | undefined;
  #isProgressVisible = false;

  constructor(json: boolean | undefined, signal: AbortSignal) {
    this.isJson = json ?? !process.stdout.isTTY;
    this.#signal = signal;
  }

  /** Resolves once the operating system has the bytes. Does not escape them. */
  write(data: string | Uint8Array): Promise<void> {
    if (process.stdout.isTTY) this.#clearProgress();
    return new Promise<void>((resolve, reject) => {
      process.stdout.write(data, (error) => {
        if (!error) return resolve();
        // Windows can report a closed pipe as EOF.
        const isClosed = codeOf(error) === "EPIPE" || codeOf(error) === "EOF";
        reject(isClosed ? new Stopped("the output was closed", 0) : error);
      });
    });
  }

  lines(lines: readonly string[]): Promise<void> {
    return this.write([...lines.map(escapeControls), ""].join("\n"));
  }

  /** Prints a result as one line of JSON, or as text. */
  result(json: unknown, ...text: readonly string[]): Promise<void> {
    return this.lines(this.isJson ? [formatJson(json)] : text);
  }

  /** Prints rows as JSON lines or as a table. */
  async list(rows: readonly Row[], ifEmpty: string): Promise<void> {
    if (this.isJson) await this.lines(rows.map(formatJson));
    else if (rows.length > 0) await this.lines(table(rows));
    else this.note(ifEmpty);
  }

  /** Makes room for a refreshed screen. In a pipe, a blank line separates the screens. */
  clearScreen(): Promise<void> {
    return this.write(process.stdout.isTTY ? "\x1b[H\x1b[J" : "\n");
  }

  note(text: string): void {
    this.#clearProgress();
    process.stderr.write(`${escapeControls(text)}\n`);
  }

  /** Prints a note that only a person needs. */
  hint(text: string): void {
    if (process.stderr.isTTY) this.note(text);
  }

  /** Keeps a status line up to date on a terminal, until {@link close}. */
  showProgress(status: () => string): void {
    if (!process.stderr.isTTY) return;
    const draw = (): void => {
      this.#isProgressVisible = true;
      process.stderr.write(`${CLEAR_LINE}${escapeControls(status())}`);
    };
    this.#progress = setInterval(draw, PROGRESS_INTERVAL_MS).unref();
  }

  /** Rejects unless the user agrees to an action such as "Delete topic x". */
  async confirm(action: string): Promise<void> {
    if (!process.stdin.isTTY) throw new CommandError(`${action}? Pass --yes to confirm`, EXIT.usage);
    const prompt = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
    try {
      process.stderr.write(`${escapeControls(action)}? [y/N] `);
      const answer = await untilAborted(this.#signal, () => prompt[Symbol.asyncIterator]().next());
      if (!/^y(es)?$/i.test(String(answer.value).trim())) throw new CommandError("cancelled");
    } finally {
      prompt.close();
    }
  }

  close(): void {
    this.#clearProgress();
    clearInterval(this.#progress);
  }

  #clearProgress(): void {
    if (this.#isProgressVisible) process.stderr.write(CLEAR_LINE);
    this.#isProgressVisible = false;
  }
}
