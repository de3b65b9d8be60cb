/** Finds the parts of a picture that contradict each other, such as a wire to a node that doesn't exist. */
import { formatCount } from '#base/plural.ts';
import type { StructuredPicture, PictureOf, StepPicture } from '#content/figures/picture.ts';
import { parseRowIds } from '#view/figures/pictures/network-positions.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';
import { listPicturePartIds, describeUnknownName } from './change-errors.ts';

type PartsWithIds = readonly { readonly id?: string | undefined }[];

const errorUnless = (isValid: boolean, reason: string): readonly string[] => (isValid ? [] : [reason]);

function checkIdsExist(names: readonly (string | undefined)[], parts: PartsWithIds, noun: string): readonly string[] {
  const validIds = parts.flatMap(({ id }) => id ?? []);
  return names.flatMap((name) =>
    name === undefined || validIds.includes(name) ? [] : describeUnknownName(name, validIds, noun),
  );
}

/** `states` lists every version of the picture that the step can show. */
export function findSemanticErrors(
  picture: StructuredPicture,
  states: readonly StructuredPicture[],
): readonly string[] {
  const ids = listPicturePartIds(picture);
  const duplicateIds = ids.filter((id, index) => ids.indexOf(id) < index);
  return [
    ...duplicateIds.map((id) => `two parts have the id ${quoteValue(id)}`),
    ...findKindSpecificErrors(picture, states),
  ];
}

function findKindSpecificErrors(picture: StructuredPicture, states: readonly StructuredPicture[]): readonly string[] {
  switch (picture.kind) {
    case 'table':
    case 'logs':
      return findTableErrors(picture);
    case 'sequence':
      return findSequenceErrors(picture);
    case 'timeline':
      return findTimelineErrors(picture);
    case 'network':
      return findNetworkErrors(picture, states as readonly PictureOf<'network'>[]);
    case 'bars':
      return findScaleErrors(
        picture.bars.map(({ value }) => value),
        picture,
      );
    case 'chart':
      return [
        ...findScaleErrors(
          picture.series.flatMap(({ values }) => values),
          picture,
        ),
        ...errorUnless(picture.series.filter(({ isLine }) => !isLine).length <= 1, 'give all but one series “isLine”'),
      ];
  }
}

/** Reports rows that have too many cells. `checkShortRows` reports those with too few. */
function findTableErrors({ columns, rows }: PictureOf<'table' | 'logs'>): readonly string[] {
  const maxCells = columns?.length ?? Infinity;
  return rows.flatMap(({ id, cells }) =>
    errorUnless(
      cells.length <= maxCells,
      `the row ${quoteValue(id)} ${describeCellCountMismatch(cells.length, maxCells)}`,
    ),
  );
}

/**
 * Reports table rows that have too few cells. A log can be shorter than its headings, because that shows it lagging
 * behind.
 */
export function checkShortRows(picture: StepPicture): readonly string[] {
  if (picture.kind !== 'table') return [];
  const { length: columnCount } = picture.columns;
  return picture.rows.flatMap(({ id, cells }) =>
    errorUnless(
      cells.length >= columnCount,
      `the row ${quoteValue(id)} ${describeCellCountMismatch(cells.length, columnCount)}`,
    ),
  );
}

/** Returns a phrase that completes “the row …”. */
export function describeCellCountMismatch(cellCount: number, columnCount: number): string {
  const prefix = `has ${formatCount(cellCount, 'cell', 'cells')}, but there ${columnCount === 1 ? 'is' : 'are'}`;
  const columnCountText = formatCount(columnCount, 'column', 'columns');
  return cellCount > columnCount
    ? `${prefix} only ${columnCountText}`
    : `${prefix} ${columnCountText}. Write “–” into a cell that has nothing to show.`;
}

function findSequenceErrors({ lanes, events }: PictureOf<'sequence'>): readonly string[] {
  return events.flatMap(({ from, to, at, label, state, arrivesAfter, until, hasCrown }, index) => {
    // An event with `from` and `to` is a message or a link between two lanes. One with `at` happens on a single lane.
    const isMessage = from !== undefined || to !== undefined;
    const eventName = `the event ${quoteValue(label)}`;
    return [
      ...checkIdsExist([from, to, at], lanes, 'lane'),
      ...checkIdsExist([arrivesAfter, until], events.slice(index + 1), 'later event'),
      ...errorUnless(
        !isMessage || (from !== undefined && to !== undefined && from !== to && at === undefined),
        `${eventName} needs either two different lanes in “from” and “to”, or one in “at”`,
      ),
      ...errorUnless(state !== 'down' || at !== undefined, `${eventName} needs “at” to say which lane is down`),
      ...errorUnless(!(until ?? hasCrown) || at !== undefined, `${eventName} needs “at” to last or to have a crown`),
      ...errorUnless(
        isMessage || (arrivesAfter === undefined && (state === undefined || state === 'down')),
        `${eventName} is no message, so it cannot be lost or late, and no link that can be cut`,
      ),
    ];
  });
}

function findTimelineErrors({ rows, spans = [], marks = [] }: PictureOf<'timeline'>): readonly string[] {
  return [
    ...checkIdsExist(
      [...spans, ...marks].map(({ row }) => row),
      rows,
      'row',
    ),
    ...spans.flatMap(({ from, to }) => errorUnless(from <= to, `the span from ${from} to ${to} ends before it begins`)),
  ];
}

function findNetworkErrors(picture: PictureOf<'network'>, states: readonly PictureOf<'network'>[]): readonly string[] {
  const { places, nodes, wires = [], zones = [] } = picture;
  // `places` can be rows of node IDs such as "a . b", where a dot is an empty position.
  const placedIds = Array.isArray(places) ? places.flatMap(parseRowIds).filter((id) => id !== '.') : undefined;
  const nodesInAnyState = states.flatMap((state) => state.nodes);
  const wireEndPairs = wires.map(({ from, to }) => [from, to].toSorted().map(quoteValue).join(' and '));
  return [
    ...checkIdsExist(
      wires.flatMap(({ from, to }) => [from, to]),
      nodes,
      'node',
    ),
    ...checkIdsExist(
      zones.flatMap((zone) => zone.nodes),
      nodesInAnyState,
      'node',
    ),
    ...nodes.flatMap(({ id }) =>
      errorUnless(
        !placedIds || placedIds.filter((placedId) => placedId === id).length === 1,
        `the node ${quoteValue(id)} has to stand in “places” exactly once. The step’s picture also places the nodes that its changes add.`,
      ),
    ),
    ...wires.flatMap(({ from, to }) => errorUnless(from !== to, `a wire leads from ${quoteValue(from)} to itself`)),
    ...wireEndPairs.flatMap((pair) =>
      errorUnless(
        wireEndPairs.filter((otherPair) => otherPair === pair).length <= 2,
        `more than two wires join ${pair}, so use a sequence`,
      ),
    ),
  ];
}

/** `most` is the top of the picture's scale. */
function findScaleErrors(
  values: readonly number[],
  { most, limits = [] }: PictureOf<'bars' | 'chart'>,
): readonly string[] {
  const maxValue = Math.max(...values, ...limits.map(({ value }) => value));
  return errorUnless(
    most === undefined || maxValue <= most,
    `the value ${maxValue} is beyond “most”, so raise that or leave it out`,
  );
}
