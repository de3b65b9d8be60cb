/** The outcome of an operation that can fail in expected ways: either a value or an error for the caller to handle. */
export type Result<Value, ExpectedError> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: ExpectedError };

export const ok = <Value>(value: Value): Result<Value, never> => ({ ok: true, value });
export const failed = <ExpectedError>(error: ExpectedError): Result<never, ExpectedError> => ({ ok: false, error });
