/** Parses the CSS declarations that affect what a card shows, and expands their shorthands. */

export type CssDeclaration = readonly [property: string, value: string, isImportant: boolean];

/** The value of each property that's set on an element. */
export type CssStyle = Readonly<Partial<Record<string, string>>>;

const SUPPORTED_PROPERTY_PATTERN =
  /^(?:display|visibility|opacity|(?:background-)?color|margin-(?:left|right)|padding-left|white-space|list-style-type|font-(?:family|weight|style)|text-decoration|vertical-align|top|bottom|border-(?:top|bottom)|transform)$/;

const PROPERTY_ALIASES: ReadonlyMap<string, string> = new Map([
  ['background', 'background-color'],
  ['margin-inline-start', 'margin-left'],
  ['padding-inline-start', 'padding-left'],
  ['text-decoration-line', 'text-decoration'],
  ['white-space-collapse', 'white-space'],
]);

const MAX_VALUE_LENGTH = 300;

/** Parses text such as "color: red; margin: 0 !important". Unsupported properties are dropped. */
export const parseCssDeclarations = (text: string): readonly CssDeclaration[] =>
  text.split(';').flatMap((declaration) => {
    const [name = '', rawValue = ''] = declaration.split(':', 2);
    const property = name.trim().toLowerCase();
    const value = rawValue.slice(0, MAX_VALUE_LENGTH).replace(/!.*/s, '').trim();
    // A quoted list marker, as in `list-style: "A)"`, keeps its case.
    const isCustomMarker = property.startsWith('list-style') && /^["']/.test(value);
    const longhands = expandShorthand(
      PROPERTY_ALIASES.get(property) ?? property,
      isCustomMarker ? value : value.toLowerCase(),
    );
    return Object.entries(longhands).map(([longhand, longhandValue = '']): CssDeclaration => [
      longhand,
      longhandValue,
      rawValue.includes('!'),
    ]);
  });

/** Returns the supported properties that a declaration sets, which may be none. */
function expandShorthand(property: string, value: string): CssStyle {
  if (SUPPORTED_PROPERTY_PATTERN.test(property)) return { [property]: value };
  if (property === 'list-style') return { 'list-style-type': extractListType(value) };
  if (property === 'font') {
    return {
      'font-family': value,
      ...(/^(?:\w+ )?(?:bold|[6-9]00) /.test(value) && { 'font-weight': 'bold' }),
      ...(value.startsWith('italic ') && { 'font-style': 'italic' }),
    };
  }
  if (property !== 'margin' && property !== 'padding') return {};
  // Only the fourth value, which is the left side, counts. With fewer values, left and right are equal, so it isn't an
  // indent.
  return { [`${property}-left`]: value.split(/\s+/)[3] ?? '0' };
}

/** Returns the marker type from a `list-style` value, such as "square" from "square inside". */
function extractListType(shorthand: string): string {
  if (/^["']/.test(shorthand)) return shorthand;
  const words = shorthand.split(/\s+/).filter((word) => /^(?!inside|outside)[a-z-]+$/.test(word));
  return words.find((word) => word !== 'none') ?? words[0] ?? 'disc';
}

const PIXELS_PER_UNIT: Readonly<Record<string, number>> = {
  px: 1,
  pt: 4 / 3,
  em: 16,
  rem: 16,
  in: 96,
  cm: 38,
  mm: 3.8,
};

/** Converts a length such as "2em" to pixels. Returns 0 for a negative length, or a unit that isn't listed above. */
export function parsePixels(length = ''): number {
  const [, number = '', unit = ''] = /^(\d+|\d*\.\d+)(px|pt|r?em|in|[cm]m)$/.exec(length) ?? [];
  return Number(number) * (PIXELS_PER_UNIT[unit] ?? 0);
}

export const isInvisible = ({ display, visibility, opacity, color }: CssStyle): boolean =>
  display === 'none' ||
  visibility === 'hidden' ||
  visibility === 'collapse' ||
  color === 'transparent' ||
  Number.parseFloat(opacity ?? '') === 0;
