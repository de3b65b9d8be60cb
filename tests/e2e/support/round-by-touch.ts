/** Plays a puzzle round by touch, and records any issues with the board in each position. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ProvenRound } from '#content/compiled.ts';
import { buildReplayBoard } from '#view/figures/game-replay/replay-board.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { buildMessageChips, type MessageChip } from '#view/figures/board-model/chips.ts';
import { selectRecentChips } from '#view/figures/board/use-board-controls.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import type { MoveHandle } from '#simulation/simulator/board.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { findBoardLayoutIssues, measureTapTarget, measureFactsTable } from './board.ts';
import { waitForLayout } from './frames.ts';
import { expectMoves, openRoundByLink, findCorrectClaimTarget } from './puzzle-player.ts';
import { getTapLabel, findSolutionTaps } from './solution-taps.ts';
import { listHandleFaults } from '#view/figures/timeline/faults.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';

export interface BoardIssues {
  /** Layout problems, each prefixed with the position where it occurred. */
  readonly layout: string[];
  /** Positions in which the next tap target is out of view. */
  readonly outOfView: string[];
  /** Positions in which the next move is on a message that was collapsed for lack of space. */
  readonly crowdedOut: string[];
}

export const createBoardIssues = (): BoardIssues => ({ layout: [], outOfView: [], crowdedOut: [] });

const messageChip = (page: Page, key: string): Locator => page.locator(`[data-chip*=${JSON.stringify(key)}]`);

/** Returns the control to tap next in order to reveal a move whose button isn't on screen yet. */
async function findOpener(page: Page, handle: MoveHandle): Promise<Locator> {
  const faultButton = page.locator(`[data-fault="${listHandleFaults([handle])[0]}"]`);
  if ((await faultButton.count()) > 0) return faultButton;
  if (handle.on === 'node') return page.locator(`[data-logs] [data-opens="${handle.node}"]`);
  const chip = messageChip(page, handle.on === 'message' ? handle.key : '');
  return (await chip.count()) > 0 ? chip.first() : page.locator('[data-fold]');
}

/**
 * Whether the move's message is hidden for lack of space. Old or irrelevant messages are collapsed on purpose, so only
 * those in `recentChips` count.
 */
async function isCrowdedOut(page: Page, handle: MoveHandle, recentChips: readonly MessageChip[]): Promise<boolean> {
  if (handle.on !== 'message') return false;
  const isRecent = recentChips.some(({ messages }) => messages.some(({ key }) => key === handle.key));
  return isRecent && (await messageChip(page, handle.key).count()) === 0;
}

/** It can take two taps to reveal a move: one to select a chip, and one to open its menu. */
const MAX_OPENER_TAPS = 2;

async function makeMove(page: Page, moveIndex: number, handle: MoveHandle, tap: (target: Locator) => Promise<void>) {
  const button = page.locator(`[data-makes="${moveIndex}"]`);
  for (let count = 0; count < MAX_OPENER_TAPS && (await button.count()) === 0; count++) {
    await tap(await findOpener(page, handle));
  }
  await tap(button.last());
}

/**
 * The minimum height of the timeline in a round's opening position on a 360 × 740 phone, once the situation text has
 * collapsed.
 */
const MIN_TIMELINE_HEIGHT_PX = 170;

/**
 * Returns the top edge of each row below a timeline, as one string. These rows must stay in place as messages come and
 * go above them.
 */
async function measureControlPositions(page: Page): Promise<string> {
  await waitForLayout(page);
  return page
    .locator('[data-board] :is([aria-label=Now], [data-caption])')
    .evaluateAll((rows) => rows.map((row) => Math.round(row.getBoundingClientRect().top)).join());
}

/** Solves a round from its opening, or plays an impossible round to its obstacle and makes the claim. */
export async function playByTouch(
  page: Page,
  { puzzle, round, game }: { readonly puzzle: string; readonly round: ProvenRound; readonly game: Game },
  issues: BoardIssues,
): Promise<void> {
  const taps = findSolutionTaps(game, round);
  const path = [...resolveOpeningPath(game, round), ...taps.flatMap(({ moves }) => moves)];
  const isStandardPhone = page.viewportSize()?.width === 360;
  await openRoundByLink(page, puzzle, round, game);
  let positionLabel = `${puzzle}, ${round.id}`;
  const checkLayout = async () =>
    issues.layout.push(...(await findBoardLayoutIssues(page)).map((issue) => `${positionLabel}: ${issue}`));
  const touch = async (target: Locator): Promise<void> => {
    await checkLayout();
    if (!(await measureTapTarget(target)).isInView) issues.outOfView.push(positionLabel);
    await target.dispatchEvent('click');
  };
  const measureShape = async () =>
    hasTimeline(game) ? isStandardPhone && measureControlPositions(page) : measureFactsTable(page);
  const initialShape = await measureShape();
  const timelineBox = hasTimeline(game) && (await page.getByRole('group', { name: 'The run so far' }).boundingBox());
  const situationPx = await page
    .getByRole('note', { name: 'Situation' })
    .evaluateAll(([note]) => note?.clientHeight ?? 0);
  if (isStandardPhone && timelineBox && timelineBox.height + situationPx < MIN_TIMELINE_HEIGHT_PX) {
    issues.layout.push(`${positionLabel}: the timeline has ${timelineBox.height + situationPx} px`);
  }
  for (const [tapIndex, tap] of taps.entries()) {
    positionLabel = `${puzzle}, ${round.id}, after tap ${tapIndex}`;
    await expectMoves(page, tapIndex);
    const shape = await measureShape();
    if (shape !== initialShape) issues.layout.push(`${positionLabel}: the board went from ${initialShape} to ${shape}`);
    const { replay } = replayAll(game.system, path.slice(0, tap.from));
    const state = lastState(replay);
    const moveIndex = tap.moves[0]!;
    const handle = game.listMoveHandles(state, game.system.moves(state)[moveIndex])[0]!;
    const recentChips = selectRecentChips(
      buildMessageChips(buildReplayBoard(game, replay).state),
      listBoardMoves(game, state, compileCondition(round.goal, game)),
    );
    if (!hasTimeline(game) && (await isCrowdedOut(page, handle, recentChips))) issues.crowdedOut.push(positionLabel);
    const label = getTapLabel(tap);
    await (label ? touch(namedActionButton(page, round, label)) : makeMove(page, moveIndex, handle, touch));
  }
  if (round.truth.kind === 'impossible') {
    await expectMoves(page, taps.length);
    await checkLayout();
    if (hasTimeline(game)) await expect(page.locator('[data-lost]')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Impossible', exact: true }).dispatchEvent('click');
    await page.getByRole('button', { name: 'Keep trying' }).waitFor();
    await waitForLayout(page);
    positionLabel = `${puzzle}, ${round.id}, in the claim`;
    await touch(await findCorrectClaimTarget(page, round.claim!));
  }
  const verdict = page.getByRole('heading', { name: round.outcome ?? 'Correct: it’s impossible' });
  const lesson = page.locator(`[id="${await verdict.getAttribute('aria-describedby')}"]`);
  await waitForLayout(page);
  if (!(await measureTapTarget(lesson)).isInView) issues.layout.push(`${positionLabel}: the lesson is out of view`);
  if (!hasTimeline(game) && round.truth.kind === 'possible') await checkLayout();
}

/** Named actions come first on the board, in the order that the guide lists them. */
const namedActionButton = (page: Page, { guide }: ProvenRound, label: string): Locator =>
  page.locator('[data-kind=action]').nth(guide!.actions!.findIndex((action) => action.label === label));
