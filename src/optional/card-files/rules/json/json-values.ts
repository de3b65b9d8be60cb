/** A JSON value as `parse-json.ts` returns it, which keeps the order of keys and the line numbers. */

/** Numbers and booleans are represented by their text, and `null` by ''. */
export type JsonValue = string | JsonContainer;

export interface JsonContainer {
  /** The key of each value, or `null` for an array. */
  readonly keys: string[] | null;
  readonly values: JsonValue[];
  /** The index of the line where it starts. */
  readonly line: number;
}

export const isJsonContainer = (value: JsonValue | undefined): value is JsonContainer => typeof value === 'object';

export const isJsonBoolean = (value: JsonValue): boolean => value === 'true' || value === 'false';

export const getJsonValue = ({ keys, values }: JsonContainer, key: string): JsonValue | undefined =>
  values[keys?.indexOf(key) ?? -1];

/** Returns all the strings in a value, in order. */
export const collectJsonStrings = (value: JsonValue): readonly string[] =>
  isJsonContainer(value) ? value.values.flatMap(collectJsonStrings) : [value];
