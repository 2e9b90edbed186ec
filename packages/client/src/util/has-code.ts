import { PulsarError, type PulsarErrorCode } from "../errors.ts";

export function hasCode<C extends PulsarErrorCode>(
  error: unknown,
  code: C,
): error is PulsarError & { readonly code: C } {
  return PulsarError.isPulsarError(error) && error.code === code;
}
