import { serverErrorName } from "@pulsewire/protocol";
import type { Received } from "./raw-client.ts";

/** Returns the error name from an ERROR command or from a response's error field. */
export async function errorName(answer: Promise<Received>): Promise<string> {
  const { type, body } = await answer;
  const { error, errorCode } = body as { readonly error?: number; readonly errorCode?: number };
  const code = error ?? errorCode;
  if (code === undefined) throw new Error(`expected an error, got a successful ${type}`);
  return serverErrorName(code);
}
