/** Reads those declarations of CSS that decide what a card shows, and spells their shorthands out. */

export type CssDeclaration = readonly [property: string, value: string, isImportant: boolean];

/** The value of each property that is set for an element. */
export type CssStyle = Readonly<Partial<Record<string, string>>>;

const KNOWN =
  /^(?:display|visibility|opacity|(?:background-)?color|margin-(?:left|right)|padding-left|white-space|list-style-type|font-(?:family|weight|style)|text-decoration|vertical-align|top|bottom|border-(?:top|bottom)|transform)$/;

const synonyms: ReadonlyMap<string, string> = new Map([
  ['background', 'background-color'],
  ['margin-inline-start', 'margin-left'],
  ['padding-inline-start', 'padding-left'],
  ['text-decoration-line', 'text-decoration'],
  ['white-space-collapse', 'white-space'],
]);

const LONGEST_VALUE = 300;

export const parseCssDeclarations = (text: string): readonly CssDeclaration[] =>
  text.split(';').flatMap((declaration) => {
    const [name = '', written = ''] = declaration.split(':', 2);
    const property = name.trim().toLowerCase();
    const value = written.slice(0, LONGEST_VALUE).replace(/!.*/s, '').trim();
    const isMarker = property.startsWith('list-style') && /^["']/.test(value);
    const longhands = longhandsOf(synonyms.get(property) ?? property, isMarker ? value : value.toLowerCase());
    return Object.entries(longhands).map(([key, each = '']): CssDeclaration => [key, each, written.includes('!')]);
  });

function longhandsOf(property: string, value: string): CssStyle {
  if (KNOWN.test(property)) return { [property]: value };
  if (property === 'list-style') return { 'list-style-type': listTypeIn(value) };
  if (property === 'font') {
    return {
      'font-family': value,
      ...(/^(?:\w+ )?(?:bold|[6-9]00) /.test(value) && { 'font-weight': 'bold' }),
      ...(value.startsWith('italic ') && { 'font-style': 'italic' }),
    };
  }
  if (property !== 'margin' && property !== 'padding') return {};
  // With fewer than four values, both sides are alike, which makes a box and not an indent.
  return { [`${property}-left`]: value.split(/\s+/)[3] ?? '0' };
}

function listTypeIn(shorthand: string): string {
  if (/^["']/.test(shorthand)) return shorthand;
  const words = shorthand.split(/\s+/).filter((word) => /^(?!inside|outside)[a-z-]+$/.test(word));
  return words.find((word) => word !== 'none') ?? words[0] ?? 'disc';
}

const pixelsPerUnit: Readonly<Record<string, number>> = { px: 1, pt: 4 / 3, em: 16, rem: 16, in: 96, cm: 38, mm: 3.8 };

/** 0 for whatever is no positive length. */
export function parsePixels(length = ''): number {
  const [, number = '', unit = ''] = /^(\d+|\d*\.\d+)(px|pt|r?em|in|[cm]m)$/.exec(length) ?? [];
  return Number(number) * (pixelsPerUnit[unit] ?? 0);
}

export const isInvisible = ({ display, visibility, opacity, color }: CssStyle): boolean =>
  display === 'none' ||
  visibility === 'hidden' ||
  visibility === 'collapse' ||
  color === 'transparent' ||
  Number.parseFloat(opacity ?? '') === 0;
