/** Finds the parts of a picture that contradict each other, such as a wire to a node that is not there. */
import { formatCount } from '#base/plural.ts';
import type { Picture, PictureOf, StepPicture } from '#content/figures/picture.ts';
import { parseRowIds } from '#view/figures/pictures/network-positions.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';
import { listPicturePartIds, describeUnknownName } from './change-errors.ts';

type Named = readonly { readonly id?: string | undefined }[];

const unless = (isSound: boolean, reason: string): readonly string[] => (isSound ? [] : [reason]);

function lacking(names: readonly (string | undefined)[], parts: Named, noun: string): readonly string[] {
  const known = parts.flatMap(({ id }) => id ?? []);
  return names.flatMap((name) =>
    name === undefined || known.includes(name) ? [] : describeUnknownName(name, known, noun),
  );
}

/** `states` are all that the picture can turn into. */
export function findSemanticErrors(picture: Picture, states: readonly Picture[]): readonly string[] {
  const ids = listPicturePartIds(picture);
  const repeated = ids.filter((id, index) => ids.indexOf(id) < index);
  return [...repeated.map((id) => `two parts have the id ${quoteValue(id)}`), ...errorsOfKind(picture, states)];
}

function errorsOfKind(picture: Picture, states: readonly Picture[]): readonly string[] {
  switch (picture.kind) {
    case 'table':
    case 'logs':
      return tableErrors(picture);
    case 'sequence':
      return sequenceErrors(picture);
    case 'timeline':
      return timelineErrors(picture);
    case 'network':
      return networkErrors(picture, states as readonly PictureOf<'network'>[]);
    case 'bars':
      return scaleErrors(
        picture.bars.map(({ value }) => value),
        picture,
      );
    case 'chart':
      return [
        ...scaleErrors(
          picture.series.flatMap(({ values }) => values),
          picture,
        ),
        ...unless(picture.series.filter(({ isLine }) => !isLine).length <= 1, 'give all but one series “isLine”'),
      ];
  }
}

function tableErrors({ columns, rows }: PictureOf<'table' | 'logs'>): readonly string[] {
  const most = columns?.length ?? Infinity;
  return rows.flatMap(({ id, cells }) =>
    unless(cells.length <= most, `the row ${quoteValue(id)} ${describeCellCountMismatch(cells.length, most)}`),
  );
}

/** The rows of a table that lack cells. A log may be shorter than its headings, because that is how it lags behind. */
export function checkShortRows(picture: StepPicture): readonly string[] {
  if (picture.kind !== 'table') return [];
  const { length } = picture.columns;
  return picture.rows.flatMap(({ id, cells }) =>
    unless(cells.length >= length, `the row ${quoteValue(id)} ${describeCellCountMismatch(cells.length, length)}`),
  );
}

/** It continues “the row”. */
export function describeCellCountMismatch(cells: number, columns: number): string {
  const has = `has ${formatCount(cells, 'cell', 'cells')}, but there ${columns === 1 ? 'is' : 'are'}`;
  const wanted = formatCount(columns, 'column', 'columns');
  return cells > columns
    ? `${has} only ${wanted}`
    : `${has} ${wanted}. Write “–” into a cell that has nothing to show.`;
}

function sequenceErrors({ lanes, events }: PictureOf<'sequence'>): readonly string[] {
  return events.flatMap(({ from, to, at, label, state, arrivesAfter, until, hasCrown }, index) => {
    const isMessage = from !== undefined || to !== undefined;
    const event = `the event ${quoteValue(label)}`;
    return [
      ...lacking([from, to, at], lanes, 'lane'),
      ...lacking([arrivesAfter, until], events.slice(index + 1), 'later event'),
      ...unless(
        !isMessage || (from !== undefined && to !== undefined && from !== to && at === undefined),
        `${event} needs either two different lanes in “from” and “to”, or one in “at”`,
      ),
      ...unless(state !== 'down' || at !== undefined, `${event} needs “at” to say which lane is down`),
      ...unless(!(until ?? hasCrown) || at !== undefined, `${event} needs “at” to last or to have a crown`),
      ...unless(
        isMessage || (arrivesAfter === undefined && (state === undefined || state === 'down')),
        `${event} is no message, so it cannot be lost or late, and no link that can be cut`,
      ),
    ];
  });
}

function timelineErrors({ rows, spans = [], marks = [] }: PictureOf<'timeline'>): readonly string[] {
  return [
    ...lacking(
      [...spans, ...marks].map(({ row }) => row),
      rows,
      'row',
    ),
    ...spans.flatMap(({ from, to }) => unless(from <= to, `the span from ${from} to ${to} ends before it begins`)),
  ];
}

function networkErrors(picture: PictureOf<'network'>, states: readonly PictureOf<'network'>[]): readonly string[] {
  const { places, nodes, wires = [], zones = [] } = picture;
  const placed = Array.isArray(places) ? places.flatMap(parseRowIds).filter((id) => id !== '.') : undefined;
  const everyNode = states.flatMap((state) => state.nodes);
  const pairs = wires.map(({ from, to }) => [from, to].toSorted().map(quoteValue).join(' and '));
  return [
    ...lacking(
      wires.flatMap(({ from, to }) => [from, to]),
      nodes,
      'node',
    ),
    ...lacking(
      zones.flatMap((zone) => zone.nodes),
      everyNode,
      'node',
    ),
    ...nodes.flatMap(({ id }) =>
      unless(
        !placed || placed.filter((each) => each === id).length === 1,
        `the node ${quoteValue(id)} has to stand in “places” exactly once. The step’s picture also places the nodes that its changes add.`,
      ),
    ),
    ...wires.flatMap(({ from, to }) => unless(from !== to, `a wire leads from ${quoteValue(from)} to itself`)),
    ...pairs.flatMap((pair) =>
      unless(pairs.filter((each) => each === pair).length <= 2, `more than two wires join ${pair}, so use a sequence`),
    ),
  ];
}

function scaleErrors(values: readonly number[], { most, limits = [] }: PictureOf<'bars' | 'chart'>): readonly string[] {
  const largest = Math.max(...values, ...limits.map(({ value }) => value));
  return unless(
    most === undefined || largest <= most,
    `the value ${largest} is beyond “most”, so raise that or leave it out`,
  );
}
