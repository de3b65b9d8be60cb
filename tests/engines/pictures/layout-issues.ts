/**
 * Finds issues in a picture as the browser has laid it out. Each function runs in the page, so it has to be
 * self-contained.
 */
import type { TargetLocation } from './target-locations.ts';

/** Checks that each of a step's tap targets fills the part that it names, stays within it, and receives a tap on it. */
export function findMisplacedTargets(parts: readonly TargetLocation[]): readonly string[] {
  // A row's outline extends slightly outside the row, so that it doesn't touch the text.
  const TOLERANCE_PX = 4;
  const scene = document.querySelector('[data-step] [data-scene]')!;
  const getEdges = (element: Element): readonly number[] => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return [left, top, right, bottom];
  };
  const getPartEdges = (part: TargetLocation): readonly number[] => {
    if (part.kind === 'area') {
      const canvas = scene.querySelector<SVGSVGElement>('svg[role=img]')!;
      const { left, top, width } = canvas.getBoundingClientRect();
      const scale = width / canvas.viewBox.baseVal.width;
      const { at: centre, size } = part.area;
      // The top-left corner, then the bottom-right one.
      return [-0.5, 0.5].flatMap((offset) => [
        left + scale * (centre[0] + offset * size[0]),
        top + scale * (centre[1] + offset * size[1]),
      ]);
    }
    const table = scene.querySelector('table')!;
    const { cells } = part.kind === 'heading' ? table.tHead!.rows[0]! : table.tBodies[0]!.rows[part.row]!;
    if (part.kind !== 'row') return getEdges(cells[part.column + 1]!);
    // Use the table's right edge, because a log's cells may end before its table does.
    return getEdges(cells[0]!).with(2, table.getBoundingClientRect().right);
  };
  return parts.flatMap((part) => {
    const button = [...scene.querySelectorAll('button')].find(
      (candidate) => candidate.getAttribute('aria-label') === part.name,
    );
    if (!button) return `“${part.name}” has no target`;
    const expected = getPartEdges(part);
    const actual = getEdges(button);
    if (expected.some((edge, side) => Math.abs(edge - actual[side]!) > TOLERANCE_PX)) {
      return `“${part.name}” is at ${actual.map(Math.round).join()}, but its part at ${expected.map(Math.round).join()}`;
    }
    const hitElement = document.elementFromPoint((expected[0]! + expected[2]!) / 2, (expected[1]! + expected[3]!) / 2);
    return hitElement === button ? [] : `a tap on “${part.name}” misses its target`;
  });
}

/**
 * Checks that each of a claim's tap targets is inside the row, cell or element that it names, and receives taps. A
 * row's target must also fill the row.
 */
export function findMisplacedClaims(): readonly string[] {
  const TOLERANCE_PX = 2;
  const targets = [...document.querySelectorAll('[data-target], [data-option] > button')];
  if (targets.length === 0) return ['there is no target'];
  return targets.flatMap((target) => {
    target.scrollIntoView({ block: 'center', behavior: 'instant' });
    const name = target.getAttribute('aria-label');
    const rowCells = target.closest('th')?.parentElement?.children;
    const container = target.closest('td') ?? target.parentElement!;
    const [firstElement, lastElement] = rowCells
      ? [rowCells[0]!, rowCells[rowCells.length - 1]!]
      : [container, container];
    const { left, top } = firstElement.getBoundingClientRect();
    const { right, bottom } = lastElement.getBoundingClientRect();
    const box = target.getBoundingClientRect();
    const margins = [box.left - left, box.top - top, right - box.right, bottom - box.bottom];
    if (Math.min(...margins) < -TOLERANCE_PX) return `“${name}” leaves its part`;
    if (rowCells && Math.max(...margins) > TOLERANCE_PX) return `“${name}” does not fill its row`;
    const isHit = (fraction: number): boolean =>
      target.contains(document.elementFromPoint(box.left + fraction * box.width, box.top + box.height / 2));
    return [0.25, 0.5, 0.75].every(isHit) ? [] : `a tap on “${name}” misses its target`;
  });
}

export const findUnstruckCells = (): readonly string[] =>
  [...document.querySelectorAll('[data-scene] [data-tone=struck]')]
    .filter((cell) => getComputedStyle(cell).textDecorationLine !== 'line-through')
    .map((cell) => `“${cell.textContent}” is not struck through`);
