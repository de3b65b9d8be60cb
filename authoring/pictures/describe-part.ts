/** Describes one part of a picture in words, as in “A to B: prepare 4”. */
import { getPartLists, type PicturePart } from '#content/figures/picture-changes.ts';
import type { StructuredPicture } from '#content/figures/picture.ts';
import type { PictureTableRow } from '#view/figures/pictures/table-layout.ts';
import { describeTableCell, describeLogRow } from '#view/figures/pictures/describe-table.ts';

const joinNonEmpty = (separator: string, fragments: readonly unknown[]): string =>
  fragments.filter(Boolean).join(separator);

/**
 * Describes a part that differs between two pictures. `listKey` is the picture's key that holds the part, such as
 * `wires`. `counterpart` is the same part in the other picture, if it exists there.
 */
export function describeChangedPart(
  picture: StructuredPicture,
  listKey: string,
  part: PicturePart,
  counterpart: PicturePart | undefined,
): string {
  if ('cells' in part) return describeLogRow(part as PictureTableRow, []).replace(/\.$/, '');
  const { label, from, to, at, row, nodes, note, value, values, hasCrown } = part;
  const allParts = [...getPartLists(picture).values()].flat();
  const getLabel = (id: unknown): string =>
    joinNonEmpty('', [id && allParts.find((candidate) => candidate['id'] === id)?.['label']]);
  const formatAmount = (numbers: unknown): string =>
    joinNonEmpty(' ', [[numbers].flat().join(', '), 'unit' in picture && picture.unit]);
  const describe = (name: unknown, ...details: readonly unknown[]): string =>
    joinNonEmpty(': ', [
      name,
      joinNonEmpty(', ', [...details, getStateLabel(part, counterpart), hasCrown && 'in charge']),
    ]);
  switch (listKey) {
    case 'events':
    case 'wires':
      return describe(from ? `${getLabel(from)} to ${getLabel(to)}` : getLabel(at), label);
    case 'zones':
      return describe(label, ...(nodes as string[]).map(getLabel));
    case 'spans':
      return describe(getLabel(row), label, `from ${String(from)} to ${formatAmount(to)}`);
    case 'marks':
    case 'lines':
      return describe(getLabel(row), label, `at ${formatAmount(at)}`);
    case 'bars':
    case 'limits':
    case 'series':
      // `shown` is the author's own label for the value.
      return describe(label, part['shown'] ?? formatAmount(value ?? values));
    default:
      return describe(label, note);
  }
}

const OPPOSITE_STATES: Readonly<Record<string, string>> = {
  down: 'up',
  cut: 'connected',
  lost: 'arrives',
  waiting: 'arrives',
};

/** A picture never states that a server is up, but the description has to when its counterpart is down. */
const getStateLabel = (part: PicturePart, counterpart: PicturePart | undefined): unknown =>
  part['state'] ?? OPPOSITE_STATES[String(counterpart?.['state'])];

/** Describes one cell of a table, as in “row label, column label: value”. */
export function describeChangedCell(picture: StructuredPicture, row: PicturePart, index: number): string {
  const columns = getPartLists(picture).get('columns') ?? [];
  const cellName = joinNonEmpty(', ', [row['label'], columns.length > 1 && columns[index]?.['label']]);
  return `${cellName}: ${describeTableCell(row as PictureTableRow, index) || 'empty'}`;
}
