/** Parses JSON or JSON Lines as people write it, with comments and trailing commas, and keeps every number as it was typed. */
import { type ParseErrorCode, printParseErrorCode, visit } from 'jsonc-parser';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMPORT_ROWS } from '../limits.ts';
import { stripCodeFence } from './is-json.ts';

/** A number or a boolean is its text, and `null` is empty. */
export type JsonValue = string | JsonContainer;

export interface JsonContainer {
  /** The key of each value, or `null` for an array. */
  readonly keys: string[] | null;
  readonly values: JsonValue[];
  /** The index of its first line. */
  readonly line: number;
}

export interface JsonSyntaxError {
  readonly kind: 'invalidJson';
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
  readonly isCutOff: boolean;
}

export type JsonParseError = JsonSyntaxError | 'tooManyRows' | 'noJsonCards';

/** The parser is recursive, and no file of cards comes close to this. */
const MOST_DEPTH = 50;
const MOST_VALUES = 20 * MAX_IMPORT_ROWS;

/** Returns an array of the values at the top level, of which JSON Lines has several. */
export function parseJson(text: string): Result<JsonContainer, JsonParseError> {
  const top: JsonContainer = { keys: null, values: [], line: 0 };
  const open: JsonContainer[] = [];
  const source = `[${stripCodeFence(text).replace(/^\uFEFF+/, '')}\n]`;
  let count = 0;
  let problem: JsonParseError | undefined;
  // Throwing is the only way to stop the parser.
  const stop = (error: JsonParseError): never => {
    problem = error;
    throw new Error('stopped parsing');
  };
  const add = (value: JsonValue): void =>
    void (++count > MOST_VALUES ? stop('tooManyRows') : open.at(-1)?.values.push(value));
  const begin = (keys: JsonContainer['keys'], line: number): void => {
    const container = count === 0 ? top : { keys, values: [], line };
    add(container);
    if (open.push(container) > MOST_DEPTH) stop('noJsonCards');
  };
  const onError = (code: ParseErrorCode, offset: number, length: number, line: number, column: number): void => {
    if (printParseErrorCode(code) === 'CommaExpected' && open.length === 1) return;
    stop(syntaxError(line, column, offset + length >= source.length - 2));
  };
  const onArrayEnd = (offset: number, _length: number, line: number, column: number): void => {
    // A bracket too many would close the array that we have put around the text.
    if (open.pop() === top && offset < source.length - 1) stop(syntaxError(line, column, false));
  };
  try {
    visit(
      source,
      {
        onObjectBegin: (_offset, _length, line) => begin([], line),
        onArrayBegin: (_offset, _length, line) => begin(null, line),
        onObjectEnd: () => void open.pop(),
        onArrayEnd,
        onObjectProperty: (key) => void open.at(-1)?.keys?.push(key),
        onLiteralValue: (value: string | number | boolean | null, offset, length) =>
          add(typeof value === 'number' ? source.slice(offset, offset + length) : String(value ?? '')),
        onError,
      },
      { allowTrailingComma: true },
    );
  } catch (error) {
    if (problem === undefined) throw error;
    return failed(problem);
  }
  return ok(top);
}

/** The parser counts from 0, and its first line begins with our own bracket. */
const syntaxError = (line: number, column: number, isCutOff: boolean): JsonSyntaxError => ({
  kind: 'invalidJson',
  line: line + 1,
  column: line === 0 ? column : column + 1,
  isCutOff,
});

export const isJsonContainer = (value: JsonValue | undefined): value is JsonContainer => typeof value === 'object';

export const getJsonValue = ({ keys, values }: JsonContainer, key: string): JsonValue | undefined =>
  values[keys?.indexOf(key) ?? -1];

/** All the text in a value, in order. */
export const collectJsonStrings = (value: JsonValue): readonly string[] =>
  isJsonContainer(value) ? value.values.flatMap(collectJsonStrings) : [value];
