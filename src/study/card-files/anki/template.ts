/** Reads Anki's card templates: `{{Field}}`, `{{filter:Field}}`, and the conditions `{{#Field}}` and `{{^Field}}`. */

export interface FieldReplacement {
  readonly field: string;
  /** In the order in which they apply. */
  readonly filters: readonly string[];
}

/** Text of the template itself, or the place of a field. */
export type TemplateSegment = string | FieldReplacement;

type Token = TemplateSegment | { readonly condition: string; readonly sign: '#' | '^' | '/' };

export type ParsedTemplate = readonly Token[];

/** A script shows none of its fields here, and some are so long that reading them again for each note would take minutes. */
const EMPTY_SCRIPT = '<script></script>';

export function parseTemplate(template: string): ParsedTemplate {
  const OTHER_BRACES = '{{=<% %>=}}';
  const text = template.trimStart().startsWith(OTHER_BRACES)
    ? template.replace(OTHER_BRACES, '').replaceAll('<%', '{{').replaceAll('%>', '}}')
    : template;
  return text
    .replaceAll(/<!--[^]*?(?:-->|$)|(<script)\b[^]*?(?:<\/script>|$)/gi, (_, script?: string) =>
      script ? EMPTY_SCRIPT : '',
    )
    .split(/\{\{\{?([^{}]*)\}\}/)
    .map((part, index) => (index % 2 === 0 ? part : tokenOf(part.trim())));
}

function tokenOf(tag: string): Token {
  const sign = tag[0];
  if (sign === '#' || sign === '^' || sign === '/') return { sign, condition: tag.slice(1).trim() };
  const [field = '', ...filters] = tag.split(':').reverse();
  return { field, filters: [...new Set(filters)] };
}

/** A field that a side has shown so often is not repeated any more, because a small file could else give huge cards. */
const MOST_REPEATS = 20;

/** The pieces whose conditions hold. Unlike Anki, this forgives a condition that is not closed. */
export function resolveConditionals(
  template: ParsedTemplate,
  isFilled: (field: string) => boolean,
): readonly TemplateSegment[] {
  const pieces: TemplateSegment[] = [];
  const open: boolean[] = [];
  const counts = new Map<string, number>();
  for (const token of template) {
    const isShown = open.at(-1) ?? true;
    if (typeof token === 'string') {
      if (isShown && token !== '') pieces.push(token);
    } else if ('field' in token) {
      const count = (counts.get(token.field) ?? 0) + Number(isShown);
      counts.set(token.field, count);
      if (isShown && count <= MOST_REPEATS) pieces.push(token);
    } else if (token.sign === '/') open.pop();
    else open.push(isShown && isFilled(token.condition) === (token.sign === '#'));
  }
  return pieces;
}

/** The numbers of the gaps that have a condition of their own, like `{{#c1}}`. */
export const findConditionalClozes = (template: ParsedTemplate): readonly number[] =>
  template.flatMap((token) =>
    typeof token !== 'string' && 'condition' in token && /^c\d+$/.test(token.condition)
      ? Number(token.condition.slice(1))
      : [],
  );

/** Whether these templates ask only if the field is filled, as they do for "Add Reverse", and never show it. */
export const isConditionOnlyField = (templates: readonly ParsedTemplate[], name: string): boolean => {
  const tokens = templates.flat().filter((token) => typeof token !== 'string');
  return (
    tokens.some((token) => 'condition' in token && token.condition === name) &&
    !tokens.some((token) => 'field' in token && token.field === name)
  );
};

export const isClozeReplacement = (token: Token): token is FieldReplacement =>
  typeof token !== 'string' && 'filters' in token && token.filters.includes('cloze') && !token.filters.includes('type');
