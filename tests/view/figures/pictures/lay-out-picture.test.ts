/** Checks layout invariants, mostly against every picture in the course. */
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { StructuredPicture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import { findPictureCollisions } from '#view/figures/pictures/collisions.ts';
import {
  type DrawablePicture,
  findFittingWidthPx,
  isTableOrLogs,
  layOutPicture,
  NARROW_PICTURE_WIDTH_PX,
} from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/canvas.ts';
import { layOutTable } from '#view/figures/pictures/table-layout.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

/** Every structured picture in the lesson steps, with each state it can be in and the parts that can be tapped. */
const pictures = allSections(getPinnedCourse()).flatMap(({ value: { id, steps = [] } }) =>
  steps.flatMap((step) => {
    const openingPicture = buildOpeningPicture(steps, step);
    const targets = (step.ask && getActionRules(step.ask).targets?.(step.ask)) ?? [];
    return openingPicture && isStructuredPicture(openingPicture)
      ? { name: `${id}#${step.id}`, states: listPictureStates(openingPicture, step), targets }
      : [];
  }),
);
/** The pictures that are drawn as diagrams, as opposed to tables and logs. */
const drawnPictures = pictures.flatMap((picture) =>
  isTableOrLogs(picture.states[0]!) ? [] : { ...picture, states: picture.states as DrawablePicture[] },
);

test('the course has tables and drawn pictures', () => {
  expect(drawnPictures.length).toBeGreaterThan(0);
  expect(pictures.length).toBeGreaterThan(drawnPictures.length);
});

test('a drawn picture keeps its height and its servers’ positions in every state', () => {
  for (const { name, states, targets } of drawnPictures) {
    const [firstLayout, ...laterLayouts] = states.map((state) =>
      layOutPicture(state, states, targets, DEFAULT_PICTURE_WIDTH_PX),
    );
    for (const { height, pixels } of laterLayouts) {
      expect(height, name).toBe(firstLayout!.height);
      for (const { id, at } of pixels.nodes ?? []) {
        expect(at, name).toEqual(firstLayout!.pixels.nodes?.find((node) => node.id === id)?.at ?? at);
      }
    }
  }
});

test('a table keeps its column widths and its number of rows in every state', () => {
  for (const { name, states, targets } of pictures) {
    const tables = states.filter(isTableOrLogs);
    const shapes = tables.map((state) => {
      const { widthsPx, rows } = layOutTable(state, tables, DEFAULT_PICTURE_WIDTH_PX, targets);
      return JSON.stringify([widthsPx, rows.length]);
    });
    expect(new Set(shapes).size, name).toBeLessThanOrEqual(1);
  }
});

test('when a narrow width is preferred, as with larger text, a picture gets one at which nothing collides', () => {
  for (const { name, states, targets } of drawnPictures) {
    const widthPx = findFittingWidthPx(states, targets, 213);
    expect(widthPx, name).toBeLessThanOrEqual(NARROW_PICTURE_WIDTH_PX);
    for (const state of states) {
      expect(findPictureCollisions(layOutPicture(state, states, targets, widthPx)), name).toEqual([]);
    }
  }
});

test('an arrow ends outside a tappable node’s ring, whichever side it comes from', () => {
  const nodes = ['from', 'right', 'below', 'across'].map((id) => ({ id, label: `node ${id}` }));
  const destinations = nodes.slice(1);
  const wires = destinations.map(({ id }) => ({ from: 'from', to: id, hasArrow: true as const }));
  const picture: StructuredPicture = {
    kind: 'network',
    meaning: '',
    places: ['from right', 'below across'],
    nodes,
    wires,
  };
  const targets = destinations.map(({ id }) => ({ id, name: id }));
  const { pixels, areaOf } = layOutPicture(picture, [picture], targets, DEFAULT_PICTURE_WIDTH_PX);
  for (const [index, target] of targets.entries()) {
    const { at: centre, size } = areaOf(target)!;
    const [x, y] = pixels.wires![index]!.to as readonly [number, number];
    // The ring is pill-shaped, so measure from the line between the centres of its two rounded ends.
    const xBeyondStraightPart = Math.max(0, Math.abs(x - centre[0]) - (size[0] - size[1]) / 2);
    // The arrow's tip should be about 3 px outside the ring.
    expect(Math.hypot(xBeyondStraightPart, y - centre[1]) - size[1] / 2, target.id).toBeCloseTo(3, 0);
  }
});

test('spans and bars are to scale', () => {
  const measureBars = (picture: StructuredPicture) =>
    layOutPicture(picture as DrawablePicture, [picture], [], DEFAULT_PICTURE_WIDTH_PX).pixels.bars!.map(
      ({ size }) => size[0],
    );
  const bars = [10, 30].map((value) => ({ id: `of-${value}`, label: 'x', value }));
  const spans = [10, 30].map((to) => ({ row: 'a', from: 0, to }));
  for (const [shortLength, longLength] of [
    measureBars({ kind: 'bars', meaning: '', bars }),
    measureBars({ kind: 'timeline', meaning: '', rows: [{ id: 'a', label: 'A' }], spans }),
  ]) {
    expect(longLength! / shortLength!).toBeCloseTo(3, 1);
  }
});

test('the labels of two lines never collide, wherever the lines end relative to a limit', () => {
  const heights = [0, 10, 100, 140, 280, 300, 310, 560, 600];
  for (const upperLineHeight of heights) {
    for (const lowerLineHeight of heights.filter((height) => height <= upperLineHeight)) {
      const chart: StructuredPicture = {
        kind: 'chart',
        meaning: '',
        most: 600,
        series: [upperLineHeight, lowerLineHeight].map((value, index) => ({
          id: `line-${index}`,
          label: `line ${index}`,
          values: [value, value],
          isLine: true,
        })),
        limits: [{ id: 'capacity', label: 'capacity', value: 300 }],
      };
      expect(
        findPictureCollisions(layOutPicture(chart, [chart], [], NARROW_PICTURE_WIDTH_PX)),
        `${upperLineHeight} and ${lowerLineHeight}`,
      ).toEqual([]);
    }
  }
});
