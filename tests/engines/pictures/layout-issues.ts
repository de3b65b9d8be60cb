/** What is wrong with a picture as the browser has laid it out. Each function runs in the page, so it stands alone. */
import type { TargetLocation } from './target-locations.ts';

/** The target of a step has to fill the part that it names, to stay within it, and to get a tap on it. */
export function findMisplacedTargets(parts: readonly TargetLocation[]): readonly string[] {
  // The frame of a row stands a little outside it, so that it touches no words.
  const SLACK_PX = 4;
  const scene = document.querySelector('[data-step] [data-scene]')!;
  const edgesOf = (element: Element): readonly number[] => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return [left, top, right, bottom];
  };
  const edgesOfPart = (part: TargetLocation): readonly number[] => {
    if (part.kind === 'area') {
      const canvas = scene.querySelector<SVGSVGElement>('svg[role=img]')!;
      const { left, top, width } = canvas.getBoundingClientRect();
      const scale = width / canvas.viewBox.baseVal.width;
      const { at, size } = part.area;
      return [-0.5, 0.5].flatMap((side) => [
        left + scale * (at[0] + side * size[0]),
        top + scale * (at[1] + side * size[1]),
      ]);
    }
    const table = scene.querySelector('table')!;
    const { cells } = part.kind === 'heading' ? table.tHead!.rows[0]! : table.tBodies[0]!.rows[part.row]!;
    if (part.kind !== 'row') return edgesOf(cells[part.column + 1]!);
    // The cells of a log may end before its table does.
    return edgesOf(cells[0]!).with(2, table.getBoundingClientRect().right);
  };
  return parts.flatMap((part) => {
    const button = [...scene.querySelectorAll('button')].find((each) => each.getAttribute('aria-label') === part.name);
    if (!button) return `“${part.name}” has no target`;
    const wanted = edgesOfPart(part);
    const found = edgesOf(button);
    if (wanted.some((edge, side) => Math.abs(edge - found[side]!) > SLACK_PX)) {
      return `“${part.name}” is at ${found.map(Math.round).join()}, but its part at ${wanted.map(Math.round).join()}`;
    }
    const tapped = document.elementFromPoint((wanted[0]! + wanted[2]!) / 2, (wanted[1]! + wanted[3]!) / 2);
    return tapped === button ? [] : `a tap on “${part.name}” misses its target`;
  });
}

/** The target of a claim stands in the row, the cell or the element that it names. One for a row fills it. */
export function findMisplacedClaims(): readonly string[] {
  const SLACK_PX = 2;
  const targets = [...document.querySelectorAll('[data-target], [data-option] > button')];
  if (targets.length === 0) return ['there is no target'];
  return targets.flatMap((target) => {
    target.scrollIntoView({ block: 'center', behavior: 'instant' });
    const name = target.getAttribute('aria-label');
    const cells = target.closest('th')?.parentElement?.children;
    const holder = target.closest('td') ?? target.parentElement!;
    const [first, last] = cells ? [cells[0]!, cells[cells.length - 1]!] : [holder, holder];
    const { left, top } = first.getBoundingClientRect();
    const { right, bottom } = last.getBoundingClientRect();
    const box = target.getBoundingClientRect();
    const margins = [box.left - left, box.top - top, right - box.right, bottom - box.bottom];
    if (Math.min(...margins) < -SLACK_PX) return `“${name}” leaves its part`;
    if (cells && Math.max(...margins) > SLACK_PX) return `“${name}” does not fill its row`;
    const isHit = (share: number): boolean =>
      target.contains(document.elementFromPoint(box.left + share * box.width, box.top + box.height / 2));
    return [0.25, 0.5, 0.75].every(isHit) ? [] : `a tap on “${name}” misses its target`;
  });
}

export const findUnstruckCells = (): readonly string[] =>
  [...document.querySelectorAll('[data-scene] [data-tone=struck]')]
    .filter((cell) => getComputedStyle(cell).textDecorationLine !== 'line-through')
    .map((cell) => `“${cell.textContent}” is not struck through`);
