import { drawing, type Drawing, type Point } from '#content/figures/drawing.ts';
import { markAsFlaw, issueIf, type ContentIssue, type Located } from '../issue.ts';
import type { LintRule } from './lint-index.ts';
import { findValuesBySchema } from './texts.ts';

/** Every wire of a drawing ends at a node that exists, and everything stands on the canvas. */
export const checkDrawings: LintRule = (course) =>
  findValuesBySchema(course, drawing).flatMap((located) => drawingIssues(located));

function drawingIssues(located: Located<Drawing>): readonly ContentIssue[] {
  const { nodes, wires = [], notes = [], isWide } = located.value;
  const ids = nodes.map(({ id }) => id);
  const outside = (path: string, [across]: Point) =>
    markAsFlaw(
      issueIf(!isWide && across > 160, located, path, 'the canvas is 160 wide, unless the drawing has isWide'),
    );
  return [
    ...nodes.flatMap(({ id, at }, index) => [
      ...issueIf(ids.indexOf(id) < index, located, `nodes[${index}].id`, `the drawing already has a node ${id}`),
      ...outside(`nodes[${index}].at`, at),
    ]),
    ...notes.flatMap(({ at }, index) => outside(`notes[${index}].at`, at)),
    ...wires.flatMap((wire, index) =>
      (['from', 'to'] as const).flatMap((key) => {
        const end = wire[key];
        const path = `wires[${index}].${key}`;
        if (typeof end !== 'string') return outside(path, end);
        return issueIf(!ids.includes(end), located, path, `the drawing has no node ${end}`);
      }),
    ),
  ];
}
