/** Reads the board in every position that is at most as many taps from a round's opening as its solution. */
import { expect, test } from 'vitest';
import { buildMessageChips } from '#view/figures/board/chips.ts';
import { buildStageButtons } from '#view/figures/stage/stage-buttons.ts';
import { buildActionButtons } from '#view/figures/timeline/action-buttons.ts';
import type { TimelineOptions } from '#view/figures/timeline/deciding-facts.ts';
import { ALL_BOARD_FAULTS } from '#view/figures/timeline/faults.ts';
import type { BoardButton, MoveOffer } from '#view/figures/timeline/move-offer.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { buildStripLines } from '#view/figures/timeline/strip-lines.ts';
import { buildTrayButtons } from '#view/figures/timeline/tray-buttons.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { listTapChoices, buildGuidedOffer } from '#simulation/puzzles/guide/guided-offer.ts';
import { resolveTap, groupMovesIntoTaps } from '#simulation/puzzles/guide/taps.ts';
import { withForbiddenMoves } from '#simulation/puzzles/forbidden-moves.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { getRoundTimelineOptions } from '#view/screens/puzzles/timeline-options.ts';
import { buildRoundOffer } from '#view/screens/puzzles/use-round-board.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { timelineRounds, stageRounds } from '../../figures/timeline/course-runs.ts';

/** These include the positions of every shortest solution. An impossible round goes as deep as its example attempt. */
function findPositions(play: RoundInPlay): readonly unknown[] {
  const { game, round, start } = play;
  const { system } = game;
  const solution =
    round.guideProof?.path ?? (round.truth.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round));
  const depth = groupMovesIntoTaps(play, replayAll(system, solution).replay).filter(
    ({ from }) => from >= start.length,
  ).length;
  const isGoal = compileCondition(round.goal, game);
  const opening = lastState(replayAll(system, start).replay);
  const queue = [{ state: opening, path: start, taps: 0 }];
  const known = new Set([system.key(opening)]);
  for (const { state, path, taps } of queue) {
    if (taps === depth) continue;
    for (const choice of listTapChoices(buildGuidedOffer(play, round.guide, state))) {
      const { moves, mistake } = resolveTap(play, { states: [state], indexes: path }, choice);
      const after = moves.reduce((before, index) => system.apply(before, system.moves(before)[index]), state);
      if (mistake || isGoal(after) || known.has(system.key(after))) continue;
      known.add(system.key(after));
      queue.push({ state: after, path: [...path, ...moves], taps: taps + 1 });
    }
  }
  return queue.map(({ state }) => state);
}

const readButton = ({ label, detail }: BoardButton): string => [label, detail ?? []].flat().join(' / ');

/** The buttons that are on a timeline together: at first, and after a tap on each fault. */
function readTimeline(offer: MoveOffer, telling: TimelineOptions): readonly (readonly string[])[] {
  const actions = buildActionButtons(offer, { actions: [], faults: [] });
  return [undefined, ...ALL_BOARD_FAULTS].map((fault) =>
    [...buildTrayButtons(offer, telling, fault), ...actions].map(readButton),
  );
}

const readStage = (offer: MoveOffer): readonly string[] => [
  ...buildStageButtons(offer).map(readButton),
  ...buildMessageChips(offer.state).map(({ label, route }) => `${label} / ${route}`),
];

/** An empty label, a placeholder that wasn't filled in, a missing value, or two phrases that have run into each other. */
const GARBLED = /^\s*$|\{\w\}|undefined|NaN|\bnull\b|\[object|\b([a-z]{2,}) \1\b|\b(has|is|to|from) (from|to|of)\b/;

test.each([...timelineRounds, ...stageRounds])(
  '$id: no two buttons read the same, and no label is garbled',
  ({ puzzle, round, game }) => {
    const play = { round, game: withForbiddenMoves(game, round), start: resolveOpeningPath(game, round) };
    const telling = getRoundTimelineOptions(puzzle, round);
    const flaws = new Set<string>();
    for (const state of findPositions(play)) {
      const offer = buildRoundOffer(play, round.guide, state);
      const boards = hasTimeline(game) ? readTimeline(offer, telling) : [readStage(offer)];
      // The keyboard and screen readers have the list of moves instead.
      const screens = [...boards, offer.moves.map(({ sentence }) => sentence)];
      const strip = offer.state.nodes.flatMap((node) =>
        buildStripLines(node, undefined, { telling, showsDisk: false }),
      );
      for (const labels of screens) {
        for (const [index, label] of labels.entries()) if (labels.indexOf(label) < index) flaws.add(`twice: ${label}`);
      }
      for (const label of [...screens.flat(), ...strip.map(({ text }) => text)]) {
        if (GARBLED.test(label)) flaws.add(`garbled: ${label}`);
      }
    }
    expect([...flaws]).toEqual([]);
  },
);
