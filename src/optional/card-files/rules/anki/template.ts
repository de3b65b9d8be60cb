/** Parses Anki's card templates: `{{Field}}`, `{{filter:Field}}`, and conditionals (`{{#Field}}`, `{{^Field}}`). */

export interface FieldReplacement {
  readonly field: string;
  /** In the order that they're applied. */
  readonly filters: readonly string[];
}

/** Either literal text from the template, or a placeholder for a field. */
export type TemplateSegment = string | FieldReplacement;

/** In a conditional, `#` means "if not empty", `^` means "if empty", and `/` closes it. */
type Token = TemplateSegment | { readonly condition: string; readonly sign: '#' | '^' | '/' };

export type ParsedTemplate = readonly Token[];

/**
 * The replacement for each script in a template. Fields inside a script are never shown here, and some scripts are so
 * long that parsing them again for every note would take minutes.
 */
const EMPTY_SCRIPT = '<script></script>';

/** Splits a template into literal text and tags. Comments are removed, and scripts are emptied. */
export function parseTemplate(template: string): ParsedTemplate {
  // A template that starts with this directive uses `<%` and `%>` instead of braces.
  const ALT_DELIMITER_DIRECTIVE = '{{=<% %>=}}';
  const text = template.trimStart().startsWith(ALT_DELIMITER_DIRECTIVE)
    ? template.replace(ALT_DELIMITER_DIRECTIVE, '').replaceAll('<%', '{{').replaceAll('%>', '}}')
    : template;
  // The split captures the inside of each tag, so every second chunk is a tag.
  return text
    .replaceAll(/<!--[^]*?(?:-->|$)|(<script)\b[^]*?(?:<\/script>|$)/gi, (_, script?: string) =>
      script ? EMPTY_SCRIPT : '',
    )
    .split(/\{\{\{?([^{}]*)\}\}/)
    .map((chunk, index) => (index % 2 === 0 ? chunk : parseTag(chunk.trim())));
}

function parseTag(tag: string): Token {
  const sign = tag[0];
  if (sign === '#' || sign === '^' || sign === '/') return { sign, condition: tag.slice(1).trim() };
  // In `{{a:b:Field}}`, the field comes last and the filters apply from right to left.
  const [field = '', ...filters] = tag.split(':').reverse();
  return { field, filters: [...new Set(filters)] };
}

/** A side shows each field at most this many times. Otherwise a small file could produce huge cards. */
const MAX_FIELD_REPEATS = 20;

/** Returns the segments whose conditions are true. Unlike Anki, this tolerates an unclosed conditional. */
export function resolveConditionals(
  template: ParsedTemplate,
  isFilled: (field: string) => boolean,
): readonly TemplateSegment[] {
  const segments: TemplateSegment[] = [];
  // For each open conditional, whether its content is shown.
  const conditionStack: boolean[] = [];
  const countsByField = new Map<string, number>();
  for (const token of template) {
    const isShown = conditionStack.at(-1) ?? true;
    if (typeof token === 'string') {
      if (isShown && token !== '') segments.push(token);
    } else if ('field' in token) {
      const count = (countsByField.get(token.field) ?? 0) + Number(isShown);
      countsByField.set(token.field, count);
      if (isShown && count <= MAX_FIELD_REPEATS) segments.push(token);
    } else if (token.sign === '/') conditionStack.pop();
    else conditionStack.push(isShown && isFilled(token.condition) === (token.sign === '#'));
  }
  return segments;
}

/** Returns the cloze numbers that have their own conditional, such as `{{#c1}}`. */
export const findConditionalClozes = (template: ParsedTemplate): readonly number[] =>
  template.flatMap((token) =>
    typeof token !== 'string' && 'condition' in token && /^c\d+$/.test(token.condition)
      ? Number(token.condition.slice(1))
      : [],
  );

/** Whether these templates only use the field in conditionals and never show it, as with "Add Reverse". */
export const isConditionOnlyField = (templates: readonly ParsedTemplate[], name: string): boolean => {
  const tokens = templates.flat().filter((token) => typeof token !== 'string');
  return (
    tokens.some((token) => 'condition' in token && token.condition === name) &&
    !tokens.some((token) => 'field' in token && token.field === name)
  );
};

/** Whether the token is `{{cloze:Field}}`. `{{type:cloze:Field}}` doesn't count, because it's an input box. */
export const isClozeReplacement = (token: Token): token is FieldReplacement =>
  typeof token !== 'string' && 'filters' in token && token.filters.includes('cloze') && !token.filters.includes('type');
