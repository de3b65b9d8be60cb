/** Laws of the layouts, tried on every picture of the course. */
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { Picture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import { findSceneCollisions } from '#view/figures/pictures/collisions.ts';
import {
  type DrawablePicture,
  findFittingWidthPx,
  isTableOrLogs,
  layOutPicture,
  NARROW_PICTURE_WIDTH_PX,
} from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/sketch.ts';
import { layOutTable } from '#view/figures/pictures/table-layout.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

const pictures = allSections(getPinnedCourse()).flatMap(({ value: { id, steps = [] } }) =>
  steps.flatMap((step) => {
    const opening = buildOpeningPicture(steps, step);
    const targets = (step.ask && getActionRules(step.ask).targets?.(step.ask)) ?? [];
    return opening && isStructuredPicture(opening)
      ? { name: `${id}#${step.id}`, states: listPictureStates(opening, step), targets }
      : [];
  }),
);
const drawn = pictures.flatMap((each) =>
  isTableOrLogs(each.states[0]!) ? [] : { ...each, states: each.states as DrawablePicture[] },
);

test('the course has tables and drawn pictures', () => {
  expect(drawn.length).toBeGreaterThan(0);
  expect(pictures.length).toBeGreaterThan(drawn.length);
});

test('no change alters the height of a drawn picture, or moves one of its servers', () => {
  for (const { name, states, targets } of drawn) {
    const [first, ...later] = states.map((state) => layOutPicture(state, states, targets, DEFAULT_PICTURE_WIDTH_PX));
    for (const { height, scene } of later) {
      expect(height, name).toBe(first!.height);
      for (const { id, at } of scene.nodes ?? []) {
        expect(at, name).toEqual(first!.scene.nodes?.find((node) => node.id === id)?.at ?? at);
      }
    }
  }
});

test('no change alters the columns or the number of rows of a table', () => {
  for (const { name, states, targets } of pictures) {
    const tables = states.filter(isTableOrLogs);
    const shapes = tables.map((state) => {
      const { widthsPx, rows } = layOutTable(state, tables, DEFAULT_PICTURE_WIDTH_PX, targets);
      return JSON.stringify([widthsPx, rows.length]);
    });
    expect(new Set(shapes).size, name).toBeLessThanOrEqual(1);
  }
});

test('with larger text, words grow, but only as far as nothing collides', () => {
  for (const { name, states, targets } of drawn) {
    const widthPx = findFittingWidthPx(states, targets, 213);
    expect(widthPx, name).toBeLessThanOrEqual(NARROW_PICTURE_WIDTH_PX);
    for (const state of states)
      expect(findSceneCollisions(layOutPicture(state, states, targets, widthPx)), name).toEqual([]);
  }
});

test('an arrow ends outside the ring of a node that can be tapped, from whichever side it comes', () => {
  const nodes = ['from', 'right', 'below', 'across'].map((id) => ({ id, label: `node ${id}` }));
  const ends = nodes.slice(1);
  const wires = ends.map(({ id }) => ({ from: 'from', to: id, hasArrow: true as const }));
  const picture: Picture = { kind: 'network', meaning: '', places: ['from right', 'below across'], nodes, wires };
  const targets = ends.map(({ id }) => ({ id, name: id }));
  const { scene, areaOf } = layOutPicture(picture, [picture], targets, DEFAULT_PICTURE_WIDTH_PX);
  for (const [index, target] of targets.entries()) {
    const { at, size } = areaOf(target)!;
    const [x, y] = scene.wires![index]!.to as readonly [number, number];
    const fromStraightPart = Math.max(0, Math.abs(x - at[0]) - (size[0] - size[1]) / 2);
    expect(Math.hypot(fromStraightPart, y - at[1]) - size[1] / 2, target.id).toBeCloseTo(3, 0);
  }
});

test('spans and bars are to scale', () => {
  const lengths = (picture: Picture) =>
    layOutPicture(picture as DrawablePicture, [picture], [], DEFAULT_PICTURE_WIDTH_PX).scene.bars!.map(
      ({ size }) => size[0],
    );
  const bars = [10, 30].map((value) => ({ id: `of-${value}`, label: 'x', value }));
  const spans = [10, 30].map((to) => ({ row: 'a', from: 0, to }));
  for (const [short, long] of [
    lengths({ kind: 'bars', meaning: '', bars }),
    lengths({ kind: 'timeline', meaning: '', rows: [{ id: 'a', label: 'A' }], spans }),
  ]) {
    expect(long! / short!).toBeCloseTo(3, 1);
  }
});

test('the names of two lines never collide, wherever the lines and a limit end', () => {
  const heights = [0, 10, 100, 140, 280, 300, 310, 560, 600];
  for (const sent of heights) {
    for (const served of heights.filter((each) => each <= sent)) {
      const chart: Picture = {
        kind: 'chart',
        meaning: '',
        most: 600,
        series: [sent, served].map((value, at) => ({
          id: `line-${at}`,
          label: `line ${at}`,
          values: [value, value],
          isLine: true,
        })),
        limits: [{ id: 'capacity', label: 'capacity', value: 300 }],
      };
      expect(
        findSceneCollisions(layOutPicture(chart, [chart], [], NARROW_PICTURE_WIDTH_PX)),
        `${sent} and ${served}`,
      ).toEqual([]);
    }
  }
});
