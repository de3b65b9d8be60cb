import { drawing, type CoverDrawing, type Point } from '#content/figures/drawing.ts';
import { markAsFlaw, issueIf, type ContentIssue, type Located } from '../issue.ts';
import type { LintRule } from './lint-index.ts';
import { findValuesBySchema } from './texts.ts';

/**
 * Checks that a drawing's node IDs are unique, that its wires name existing nodes, and that no point is too far right.
 */
export const checkDrawings: LintRule = (course) =>
  findValuesBySchema(course, drawing).flatMap((located) => checkDrawing(located));

function checkDrawing(located: Located<CoverDrawing>): readonly ContentIssue[] {
  const { nodes, wires = [], notes = [], isWide } = located.value;
  const nodeIds = nodes.map(({ id }) => id);
  const checkFitsCanvasWidth = (path: string, [x]: Point) =>
    markAsFlaw(issueIf(!isWide && x > 160, located, path, 'the canvas is 160 wide, unless the drawing has isWide'));
  return [
    ...nodes.flatMap(({ id, at }, index) => [
      ...issueIf(nodeIds.indexOf(id) < index, located, `nodes[${index}].id`, `the drawing already has a node ${id}`),
      ...checkFitsCanvasWidth(`nodes[${index}].at`, at),
    ]),
    ...notes.flatMap(({ at }, index) => checkFitsCanvasWidth(`notes[${index}].at`, at)),
    ...wires.flatMap((wire, index) =>
      (['from', 'to'] as const).flatMap((key) => {
        const end = wire[key];
        const path = `wires[${index}].${key}`;
        if (typeof end !== 'string') return checkFitsCanvasWidth(path, end);
        return issueIf(!nodeIds.includes(end), located, path, `the drawing has no node ${end}`);
      }),
    ),
  ];
}
