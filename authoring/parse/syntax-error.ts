/** Explains why a text is not JSON. It does not use the message of `JSON.parse`, which differs from one engine to the next. */
import { createScanner, parse, printParseErrorCode, type ParseError } from 'jsonc-parser';

interface Token {
  readonly text: string;
  readonly offset: number;
  readonly line: number;
}

/** The first place at which a text stops being JSON. */
interface Place {
  readonly code: ReturnType<typeof printParseErrorCode>;
  /** Its text is empty at the end of the file. */
  readonly token: Token;
  readonly previous: Token;
  /** The innermost bracket that is still open. */
  readonly bracket: Token | undefined;
  /** The text from the token on. */
  readonly rest: string;
}

/** The line of the first error with its likely cause, or `undefined` if the text is JSON. */
export function describeJsonSyntaxError(text: string): string | undefined {
  if (text.trim() === '') return 'line 1: the file is empty; write its content, or delete it';
  const errors: ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  if (errors[0] === undefined) return undefined;
  const place = placeOf(text, errors[0]);
  return brokenText(place) ?? foreignSyntax(place) ?? brokenValue(place) ?? brokenBrackets(place) ?? punctuation(place);
}

function placeOf(text: string, { error, offset }: ParseError): Place {
  const scanner = createScanner(text, true);
  const brackets: Token[] = [];
  const tokenAt = (start: number, length: number, line: number): Token => ({
    text: text.slice(start, start + length),
    offset: start,
    line,
  });
  let previous = tokenAt(0, 0, 1);
  for (;;) {
    scanner.scan();
    const token = tokenAt(scanner.getTokenOffset(), scanner.getTokenLength(), scanner.getTokenStartLine() + 1);
    if (token.offset >= offset) {
      // The scanner skips comments, so the error may lie before this token.
      const line = text.slice(0, offset).split(/\r\n?|\n/).length;
      const wrong = token.offset === offset ? token : tokenAt(offset, 2, line);
      const code = printParseErrorCode(error);
      const bracket = brackets.at(-1);
      return { code, token: { ...wrong, line }, previous, bracket, rest: text.slice(offset) };
    }
    if (token.text === '{' || token.text === '[') brackets.push(token);
    if (token.text === '}' || token.text === ']') brackets.pop();
    previous = token;
  }
}

const at = ({ line }: Token, cause: string): string => `line ${line}: ${cause}`;

const touches = ({ previous, token }: Place): boolean => previous.offset + previous.text.length === token.offset;

const CURLY_QUOTE = 'a curly quote stands where JSON needs a straight one ("); turn off smart quotes in your editor';

function brokenText(place: Place): string | undefined {
  const { code, token, previous, rest } = place;
  // A text that lacks its closing quote runs on to the end of the line, or to the opening quote of the next text.
  if (code === 'UnexpectedEndOfString' && /[“”‘’»«][\s,\]}]*$|[”’]\s*:/.test(token.text)) return at(token, CURLY_QUOTE);
  if (/[“”‘’»«][\s\]}]*[,:][\s[{]*"$/.test(previous.text) && touches(place)) return at(token, CURLY_QUOTE);
  if (previous.text.startsWith('"') && touches(place) && /^[^\s,:\]}]/.test(rest) && !/^"\w+"\s*:/.test(rest)) {
    return at(token, 'a text ends too early; write a quote inside it as \\", or add the closing quote that is missing');
  }
  if (code === 'UnexpectedEndOfString') {
    return at(token, 'a text must end on the line where it begins; add its closing quote, or remove the line break');
  }
  if (code === 'InvalidCharacter') {
    return at(token, 'a text holds a tab or another control character; replace it with a space');
  }
  if (code === 'InvalidEscapeCharacter' || code === 'InvalidUnicode') {
    return at(token, 'a backslash in a text must be written twice, as \\\\, and an apostrophe needs none');
  }
  return undefined;
}

/** What word processors and other languages write, each by how it begins. */
const foreignBeginnings: readonly (readonly [RegExp, string])[] = [
  [/^(\/[/*]|#)/, 'JSON has no comments, so remove this one'],
  [/^[“”„‘’«»]/, CURLY_QUOTE],
  [/^'/, 'JSON needs double quotes (") in place of single ones'],
  [/^```/, 'remove the lines with ``` around the JSON'],
  [/^\\rtf/, 'this file is rich text; save it as plain text'],
  [/^(<{7}|={7}|>{7})/, 'a merge conflict is not resolved; keep one version, and remove the markers'],
  [/^[^\S \t\r\n]|^\p{C}/u, 'an invisible character, such as a non-breaking space, stands outside a text; delete it'],
];

function foreignSyntax({ token, rest }: Place): string | undefined {
  const cause = foreignBeginnings.find(([beginning]) => beginning.test(rest))?.[1];
  return cause && at(token, cause);
}

function brokenValue(place: Place): string | undefined {
  const { code, token, previous, bracket, rest } = place;
  const followsDigits = /^-?\d/.test(previous.text) && touches(place) && /^[\w.%]/.test(rest);
  const followsDecimalComma = bracket?.text === '{' && previous.text === ',' && touches(place) && /^\d/.test(rest);
  if (code.includes('Number') || followsDigits || followsDecimalComma || /^[+.]\d/.test(rest)) {
    return at(token, 'write a number as in 1200 or 0.5, with a decimal point and without a unit or a leading zero');
  }
  if (code !== 'InvalidSymbol') return undefined;
  if (/^[\w$]+"?\s*:/.test(rest) && previous.text !== ':') {
    return at(token, `the key ${token.text} needs double quotes`);
  }
  if (/^(true|false|null)$/i.test(token.text)) return at(token, `write ${token.text.toLowerCase()} in lower case`);
  if (/^[\p{L}\p{N}]/u.test(rest)) return at(token, `“${token.text}” stands outside a text, which needs double quotes`);
  return at(token, `“${token.text}” does not belong here`);
}

function brokenBrackets({ code, token, previous, bracket }: Place): string | undefined {
  if (bracket === undefined) {
    return code === 'EndOfFileExpected'
      ? at(token, `the JSON has ended in line ${previous.line}, but more follows; remove that, or a bracket before it`)
      : at(token, 'the file must begin with “{”');
  }
  const closing = bracket.text === '{' ? '}' : ']';
  const unclosed = `the “${bracket.text}” of line ${bracket.line} is still open`;
  if (token.text === '') return at(previous, `the file ends, but ${unclosed}; a “${closing}” is missing`);
  const isWrongClosing = /^[\]}]$/.test(token.text) && token.text !== closing;
  const opensInPlaceOfKey = token.text === '{' && bracket.text === '{' && code !== 'ColonExpected';
  if (isWrongClosing || opensInPlaceOfKey) {
    return at(token, `${unclosed} at this “${token.text}”; a “${closing}” is probably missing before it`);
  }
  if (token.text === ':' && bracket.text === '[') {
    return at(token, `${unclosed} at this key; a “]” or a “{” is probably missing before it`);
  }
  return undefined;
}

function punctuation({ code, token, previous }: Place): string {
  if (previous.text === ',' && /^[\]}]$/.test(token.text)) {
    return at(previous, `remove the comma before “${token.text}”`);
  }
  if (code === 'ColonExpected') return at(previous, `a colon is missing after ${previous.text}`);
  if (previous.text === ':') return at(previous, 'a value is missing after the colon');
  if (token.text === ',') return at(token, 'there is a comma too many');
  if (code === 'CommaExpected' && token.text !== ':') {
    return previous.line < token.line
      ? at(previous, 'a comma is missing at the end of the line')
      : at(token, `a comma is missing before ${token.text}`);
  }
  if (code === 'PropertyNameExpected') return at(token, `a key in double quotes is missing before “${token.text}”`);
  return at(token, `“${token.text}” does not belong here`);
}
