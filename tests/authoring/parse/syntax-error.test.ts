import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeJsonSyntaxError } from '#authoring/parse/syntax-error.ts';

/** Wraps the text in braces, so that it starts on line 2 of a JSON file. */
const wrapInObject = (text: string): string => `{\n${text}\n}`;

test.each([
  ['"a": “b”', 'line 2: a curly quote'],
  ['"a": "b”,\n"c": 1', 'line 2: a curly quote'],
  ['"a": "b”, "c": 1', 'line 2: a curly quote'],
  ['"a”: "b"', 'line 2: a curly quote'],
  ['"a”: 1', 'line 2: a curly quote'],
  [`'a': 1`, 'line 2: JSON needs double quotes'],
  ['"a": "b" // Why\n', 'line 2: JSON has no comments'],
  ['/* Why */\n"a": 1', 'line 2: JSON has no comments'],
  ['# Why\n"a": 1', 'line 2: JSON has no comments'],
  ['"a": "b"\r\n"c": 1', 'line 2: a comma is missing at the end of the line'],
  ['"a": [{} {}]', 'line 2: a comma is missing before {'],
  ['"a": 1,', 'line 2: remove the comma before “}”'],
  ['"a": [1,,2]', 'line 2: there is a comma too many'],
  ['"a" 1', 'line 2: a colon is missing after "a"'],
  ['"a": ,', 'line 2: a value is missing after the colon'],
  ['"a": "one\ntwo"', 'line 2: a text must end on the line where it begins'],
  ['"a": "Say "no" now"', 'line 2: a text ends too early'],
  ['"a": "one\ttwo"', 'line 2: a text holds a tab'],
  ['"a": "C:\\Users"', 'line 2: a backslash in a text must be written twice'],
  ['a: 1', 'line 2: the key a needs double quotes'],
  ['"a": True', 'line 2: write true in lower case'],
  ['"a": 29,5', 'line 2: write a number as in'],
  ['"a": .5', 'line 2: write a number as in'],
  ['"a": 30s', 'line 2: write a number as in'],
  ['\u00A0"a": 1', 'line 2: an invisible character'],
  ['<<<<<<< HEAD', 'line 2: a merge conflict'],
  ['"a": [1', 'line 3: the “[” of line 2 is still open at this “}”; a “]” is probably missing'],
  ['"a": [1,\n"b": 2', 'line 3: the “[” of line 2 is still open at this key'],
  ['"a": [{ "b": 1,\n{ "b": 2 }]', 'line 3: the “{” of line 2 is still open at this “{”'],
  ['"a": {', 'line 3: the file ends, but the “{” of line 1 is still open; a “}” is missing'],
  ['"a": 1 }', 'line 3: the JSON has ended in line 2, but more follows'],
])('the syntax error in %j is explained', (text, cause) =>
  expect(describeJsonSyntaxError(wrapInObject(text))).toContain(cause),
);

test.each([
  [' \n', 'line 1: the file is empty'],
  ['```json\n{}\n```', 'line 1: remove the lines with ```'],
  ['{\\rtf1\\ansi}', 'line 1: this file is rich text'],
])('a problem with the whole file %j is explained', (text, cause) =>
  expect(describeJsonSyntaxError(text)).toContain(cause),
);

test('an error with a line number is returned if and only if the text isn’t valid JSON', async () => {
  const json = wrapInObject('"a": [1.5, true, { "b": "c\\n" }],\n"d": null');
  const anyTypo = fc.constantFrom('', ...'"\\/*,:{}[]\n\t\f\u00A0\u2028”0-e.'.split(''));
  const property = fc.property(fc.nat(json.length), fc.nat(3), anyTypo, (start, deletedLength, insertedText) => {
    const text = json.slice(0, start) + insertedText + json.slice(start + deletedLength);
    expect(/^line \d+: \S/.test(describeJsonSyntaxError(text) ?? '')).toBe(!isJson(text));
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
});

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
