/** Names one part of a picture in words, as in “A to B: prepare 4”. */
import { getPartLists, type PicturePart } from '#content/figures/picture-changes.ts';
import type { Picture } from '#content/figures/picture.ts';
import type { PictureTableRow } from '#view/figures/pictures/table-layout.ts';
import { describeTableCell, describeLogRow } from '#view/figures/pictures/describe-table.ts';

const joined = (between: string, words: readonly unknown[]): string => words.filter(Boolean).join(between);

/** `other` is the same part in the picture with which this one is compared. */
export function describeChangedPart(
  picture: Picture,
  list: string,
  part: PicturePart,
  other: PicturePart | undefined,
): string {
  if ('cells' in part) return describeLogRow(part as PictureTableRow, []).replace(/\.$/, '');
  const { label, from, to, at, row, nodes, note, value, values, hasCrown } = part;
  const all = [...getPartLists(picture).values()].flat();
  const nameOf = (id: unknown): string => joined('', [id && all.find((each) => each['id'] === id)?.['label']]);
  const amount = (number: unknown): string =>
    joined(' ', [[number].flat().join(', '), 'unit' in picture && picture.unit]);
  const named = (name: unknown, ...facts: readonly unknown[]): string =>
    joined(': ', [name, joined(', ', [...facts, stateOf(part, other), hasCrown && 'in charge'])]);
  switch (list) {
    case 'events':
    case 'wires':
      return named(from ? `${nameOf(from)} to ${nameOf(to)}` : nameOf(at), label);
    case 'zones':
      return named(label, ...(nodes as string[]).map(nameOf));
    case 'spans':
      return named(nameOf(row), label, `from ${String(from)} to ${amount(to)}`);
    case 'marks':
    case 'lines':
      return named(nameOf(row), label, `at ${amount(at)}`);
    case 'bars':
    case 'limits':
    case 'series':
      return named(label, part['shown'] ?? amount(value ?? values));
    default:
      return named(label, note);
  }
}

const OPPOSITES: Readonly<Record<string, string>> = {
  down: 'up',
  cut: 'connected',
  lost: 'arrives',
  waiting: 'arrives',
};

/** Nothing in a picture says that a server is up, but beside one that is down it has to be said. */
const stateOf = (part: PicturePart, other: PicturePart | undefined): unknown =>
  part['state'] ?? OPPOSITES[String(other?.['state'])];

export function describeChangedCell(picture: Picture, row: PicturePart, index: number): string {
  const columns = getPartLists(picture).get('columns') ?? [];
  const place = joined(', ', [row['label'], columns.length > 1 && columns[index]?.['label']]);
  return `${place}: ${describeTableCell(row as PictureTableRow, index) || 'empty'}`;
}
