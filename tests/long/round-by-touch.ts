/** Plays a round of a puzzle as a finger would, and notes what is wrong with the board in each position. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ProvenRound } from '#content/compiled.ts';
import { buildReplayBoard } from '#view/figures/play/replay-board.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { buildMessageChips, type MessageChip } from '#view/figures/board/chips.ts';
import { selectRecentChips } from '#view/figures/stage/recent-chips.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import type { MoveHandle } from '#simulation/simulator/board.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { findBoardLayoutIssues, measureTapTarget, measureFactsTable } from '../e2e/support/board.ts';
import { expectMoves, openRoundByLink, findCorrectClaimTarget } from '../e2e/support/puzzle-player.ts';
import { getTapLabel, findSolutionTaps } from './solution-taps.ts';
import { listHandleFaults } from '#view/figures/timeline/faults.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';

export interface BoardIssues {
  readonly flaws: string[];
  readonly outOfView: string[];
  /** Positions in which the next move is made on a message that has found no room. */
  readonly folded: string[];
}

export const createBoardIssues = (): BoardIssues => ({ flaws: [], outOfView: [], folded: [] });

const chipOf = (page: Page, key: string): Locator => page.locator(`[data-chip*=${JSON.stringify(key)}]`);

/** What has to be tapped next to get closer to a move that has no button on the screen. */
async function openerOf(page: Page, handle: MoveHandle): Promise<Locator> {
  const fault = page.locator(`[data-fault="${listHandleFaults([handle])[0]}"]`);
  if ((await fault.count()) > 0) return fault;
  if (handle.on === 'node') return page.locator(`[data-logs] [data-opens="${handle.node}"]`);
  const chip = chipOf(page, handle.on === 'message' ? handle.key : '');
  return (await chip.count()) > 0 ? chip.first() : page.locator('[data-fold]');
}

/** Messages that are old or no longer matter are folded on purpose, so only the `recent` ones can be crowded out. */
async function isCrowdedOut(page: Page, handle: MoveHandle, recent: readonly MessageChip[]): Promise<boolean> {
  if (handle.on !== 'message') return false;
  const isRecent = recent.some(({ messages }) => messages.some(({ key }) => key === handle.key));
  return isRecent && (await chipOf(page, handle.key).count()) === 0;
}

/** A chip may have to be selected, and then its menu opened. */
const MOST_OPENERS = 2;

async function makeMove(page: Page, index: number, handle: MoveHandle, tap: (target: Locator) => Promise<void>) {
  const button = page.locator(`[data-makes="${index}"]`);
  for (let count = 0; count < MOST_OPENERS && (await button.count()) === 0; count++) {
    await tap(await openerOf(page, handle));
  }
  await tap(button.last());
}

/** The timeline needs at least this height in an opening once the situation has folded, on a phone of 360 × 740. */
const LEAST_PAST_PX = 170;

/** Where the rows below a timeline begin. Only the messages above them may come and go. */
const placeOfControls = (page: Page): Promise<string> =>
  page.locator('[data-board] :is([aria-label=Now], [data-caption])').evaluateAll(async (parts) => {
    // A new timeline measures its room just before it's painted.
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    return parts.map((part) => Math.round(part.getBoundingClientRect().top)).join();
  });

/** Solves a round from its opening, or plays an impossible round to its obstacle and makes the claim. */
export async function playByTouch(
  page: Page,
  { puzzle, round, game }: { readonly puzzle: string; readonly round: ProvenRound; readonly game: Game },
  tally: BoardIssues,
): Promise<void> {
  const taps = findSolutionTaps(game, round);
  const path = [...resolveOpeningPath(game, round), ...taps.flatMap(({ moves }) => moves)];
  const isUsualPhone = page.viewportSize()?.width === 360;
  await openRoundByLink(page, puzzle, round, game);
  let where = `${puzzle}, ${round.id}`;
  const inspect = async () =>
    tally.flaws.push(...(await findBoardLayoutIssues(page)).map((flaw) => `${where}: ${flaw}`));
  const touch = async (target: Locator): Promise<void> => {
    await inspect();
    if (!(await measureTapTarget(target)).isInView) tally.outOfView.push(where);
    await target.dispatchEvent('click');
  };
  const shapeNow = async () => (hasTimeline(game) ? isUsualPhone && placeOfControls(page) : measureFactsTable(page));
  const firstShape = await shapeNow();
  const past = hasTimeline(game) && (await page.getByRole('group', { name: 'The run so far' }).boundingBox());
  const situationPx = await page
    .getByRole('note', { name: 'Situation' })
    .evaluateAll(([note]) => note?.clientHeight ?? 0);
  if (isUsualPhone && past && past.height + situationPx < LEAST_PAST_PX) {
    tally.flaws.push(`${where}: the timeline has ${past.height + situationPx} px`);
  }
  for (const [made, tap] of taps.entries()) {
    where = `${puzzle}, ${round.id}, after tap ${made}`;
    await expectMoves(page, made);
    const shape = await shapeNow();
    if (shape !== firstShape) tally.flaws.push(`${where}: the board went from ${firstShape} to ${shape}`);
    const { replay } = replayAll(game.system, path.slice(0, tap.from));
    const state = lastState(replay);
    const index = tap.moves[0]!;
    const handle = game.handles(state, game.system.moves(state)[index])[0]!;
    const recent = selectRecentChips(
      buildMessageChips(buildReplayBoard(game, replay).state),
      listBoardMoves(game, state, compileCondition(round.goal, game)),
    );
    if (!hasTimeline(game) && (await isCrowdedOut(page, handle, recent))) tally.folded.push(where);
    const label = getTapLabel(tap);
    await (label ? touch(namedAction(page, round, label)) : makeMove(page, index, handle, touch));
  }
  if (round.truth.kind === 'impossible') {
    await expectMoves(page, taps.length);
    await inspect();
    if (hasTimeline(game)) await expect(page.locator('[data-lost]')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Impossible', exact: true }).dispatchEvent('click');
    await page.getByRole('button', { name: 'Keep trying' }).waitFor();
    where = `${puzzle}, ${round.id}, in the claim`;
    await touch(await findCorrectClaimTarget(page, round.claim!));
  }
  const verdict = page.getByRole('heading', { name: round.outcome ?? 'Correct: it’s impossible' });
  const lesson = page.locator(`[id="${await verdict.getAttribute('aria-describedby')}"]`);
  if (!(await measureTapTarget(lesson)).isInView) tally.flaws.push(`${where}: the lesson is out of view`);
  if (!hasTimeline(game) && round.truth.kind === 'possible') await inspect();
}

/** The named actions come first on the board, in their written order. */
const namedAction = (page: Page, { guide }: ProvenRound, label: string): Locator =>
  page.locator('[data-kind=action]').nth(guide!.actions!.findIndex((action) => action.label === label));
