/**
 * In Anki, a formula can define macros for the rest of its card, and one that only defines them shows nothing. We set each
 * formula by itself, so the macros are written out when a card is imported.
 */
import { MAX_FORMULA_CHARACTERS } from '#content/own-cards/card-limit.ts';

interface Macro {
  readonly parameters: number;
  readonly body: string;
}

/** Code and an escaped sign come first, because a dollar sign in them starts no formula. */
const FORMULA = /```[^]*?(?:```|$)|`[^`\n]*`|\\[^]|(\$\$?)((?:\\[^]|[^\\$])+)\1/g;
const DEFINITION =
  /\\(?:(?:re)?newcommand\*?|providecommand|g?def|DeclareMath(Operator\*?))\s?\{?\s?(\\[a-zA-Z]+)\s?\}?(?:\[(\d)\]|((?:#\d){1,9}))?\s?(?=\{)/g;

/** A macro may use itself, so a formula that needs more than this stays as it was typed. */
const MOST_EXPANSIONS = 200;

/** `sides` are the Markdown of one card, in the order in which it is read. */
export function expandTexMacros(sides: readonly string[]): readonly string[] {
  if (!sides.some((side) => side.search(DEFINITION) >= 0)) return sides;
  const macros = new Map<string, Macro>();
  const rewritten = (whole: string, sign?: string, tex = ''): string => {
    if (sign === undefined || tex.length > MAX_FORMULA_CHARACTERS) return whole;
    const rest = expanded(withoutDefinitions(tex, macros), macros);
    if (rest === null || rest === tex) return whole;
    return rest.trim() && sign + rest.trim() + sign;
  };
  return sides.map((side) => side.replaceAll(FORMULA, rewritten).replace(/^ ?\n*/, ''));
}

/** Adds what it takes out to `macros`. */
function withoutDefinitions(tex: string, macros: Map<string, Macro>): string {
  let rest = '';
  let done = 0;
  for (const { 0: head, 1: operator, 2: name = '', 3: count, 4: marks = '', index } of tex.matchAll(DEFINITION)) {
    if (index < done) continue;
    const group = argumentAt(tex, index + head.length);
    if (group === null) break;
    const typed = group.text.replaceAll('{{c0::}}', '');
    const body = operator ? `\\${operator.replace('Operator', 'operatorname')}{${typed}}` : typed;
    macros.set(name, { parameters: Number(count ?? marks.length / 2), body });
    rest += tex.slice(done, index);
    done = group.end;
  }
  return rest + tex.slice(done);
}

function expanded(formula: string, macros: ReadonlyMap<string, Macro>): string | null {
  const command = /\\(?:[a-zA-Z]+|[^])/g;
  let tex = formula;
  let expansions = 0;
  for (let found = command.exec(tex); found; found = command.exec(tex)) {
    const macro = macros.get(found[0]);
    if (macro === undefined) continue;
    if (++expansions > MOST_EXPANSIONS || tex.length > MAX_FORMULA_CHARACTERS) return null;
    const values: string[] = [];
    let end = command.lastIndex;
    while (values.length < macro.parameters) {
      const value = argumentAt(tex, end);
      if (value === null) return null;
      values.push(value.text);
      end = value.end;
    }
    // Two closing braces in a row would end a gap.
    const body = `${macro.body} `
      .replaceAll(/\}(?=\})/g, '} ')
      .replaceAll(/#(\d)/g, (_, number: string) => (values[Number(number) - 1] ?? '').replace(/\}$/, '} '));
    const isScript = /[_^]/.test(tex[found.index - 1] ?? '');
    tex = tex.slice(0, found.index) + (isScript ? `{${body}} ` : body) + tex.slice(end);
    command.lastIndex = found.index;
  }
  return tex;
}

/** A group in braces, or else one command or character. */
function argumentAt(tex: string, from: number): { readonly text: string; readonly end: number } | null {
  const token = /\\(?:[a-zA-Z]+|[^])|\S/g;
  token.lastIndex = from;
  let depth = 0;
  let start = from;
  for (let found = token.exec(tex); found; found = token.exec(tex)) {
    if (found[0] === '{' && depth++ === 0) start = token.lastIndex;
    else if (depth === 0) return found[0] === '}' ? null : { text: found[0], end: token.lastIndex };
    else if (found[0] === '}' && --depth === 0) return { text: tex.slice(start, found.index), end: token.lastIndex };
  }
  return null;
}
