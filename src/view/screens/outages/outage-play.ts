/** How far a reader has come in an outage, and what the page shows for that. Nothing here knows the browser. */
import type { OutagePage, CompiledOutageMoment, CompiledOutageOption } from '#content/compiled.ts';
import type { DiagramOverrides, Evidence } from '#content/outages/outage.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export type OutageStep = CompiledOutageMoment | { readonly stage: 'lesson' | 'card' | 'end' };

export interface OutagePlayState {
  /** The index of the open step. */
  readonly step: number;
  /** The parts whose evidence the reader has looked at. */
  readonly seen: readonly string[];
  /** The chosen option of each question, by the id of the question. */
  readonly answers: Readonly<Record<string, string>>;
  /** The part whose evidence is open, or else the option whose explanation is open. */
  readonly open?: { readonly part: string } | { readonly option: string } | undefined;
  /** A grade says what the reader recalls today, so a card that was turned on another day is asked again. */
  readonly cardShownOn?: StudyDay;
  readonly grade?: Grade;
  /** Whether the reader came from the card to its lesson, and so has just seen the card's answer. */
  readonly isLookedUp?: boolean;
  readonly isFinished?: boolean;
}

export const initialPlayState: OutagePlayState = { step: 0, seen: [], answers: {} };

export function listOutageSteps(
  { moments, lesson, card }: OutagePage,
  { isLookedUp }: OutagePlayState,
): readonly OutageStep[] {
  const steps: OutageStep[] = [...moments];
  if (lesson) steps.push({ stage: 'lesson' });
  if (card && !isLookedUp) steps.push({ stage: 'card' });
  return [...steps, { stage: 'end' }];
}

/** An outage counts as finished before its lesson and its card, but a visit that has stopped at one of them goes on. */
export function isOutageOver(outage: OutagePage, play: OutagePlayState): boolean {
  const stage = listOutageSteps(outage, play)[play.step]?.stage;
  return stage === 'end' || (play.isFinished === true && stage !== 'lesson' && stage !== 'card');
}

/** The diagram stays as the last moment left it while the lesson, the card and the ending are shown. */
export function getCurrentMoment({ moments }: OutagePage, { step }: OutagePlayState): CompiledOutageMoment {
  return moments[step] ?? moments.at(-1) ?? { stage: 'alert', texts: [] };
}

/** The evidence that can be tapped now. The alert already offers that of the diagnosis which follows it. */
export function getAvailableEvidence({ moments }: OutagePage, { step }: OutagePlayState): readonly Evidence[] {
  const asking = moments[step]?.stage === 'alert' ? step + 1 : step;
  return moments[asking]?.question?.evidence ?? [];
}

export function inspectPart(outage: OutagePage, play: OutagePlayState, part: string): OutagePlayState {
  const step = outage.moments[play.step]?.stage === 'alert' ? play.step + 1 : play.step;
  return { ...play, step, open: { part }, seen: [...new Set([...play.seen, part])] };
}

/** The first choice is the answer. After it, the reader may open the other options, and all evidence is in view. */
export function chooseOutageOption(
  play: OutagePlayState,
  { id, evidence }: NonNullable<CompiledOutageMoment['question']>,
  option: string,
): OutagePlayState {
  const seen = evidence ? evidence.map(({ part }) => part) : play.seen;
  return { ...play, seen, open: { option }, answers: { [id]: option, ...play.answers } };
}

export function findOpenEvidence(outage: OutagePage, play: OutagePlayState): Evidence | undefined {
  const { open } = play;
  return open && 'part' in open ? getAvailableEvidence(outage, play).find(({ part }) => part === open.part) : undefined;
}

/** An answered question shows the explanation of its answer, unless the reader has opened something else. */
export function findOpenOption(
  { moments }: OutagePage,
  { step, open, answers }: OutagePlayState,
): CompiledOutageOption | undefined {
  const question = moments[step]?.question;
  if (!question || (open && 'part' in open)) return undefined;
  const wanted = open?.option ?? answers[question.id];
  return question.options.find(({ id }) => id === wanted);
}

/** The diagram of the moment, with the evidence that was found and with what the open option would do. */
export function computeDiagramAppearance(outage: OutagePage, play: OutagePlayState): DiagramOverrides {
  const moment = getCurrentMoment(outage, play);
  const option = findOpenOption(outage, play);
  const parts = { ...moment.parts };
  for (const { part, state, note } of getAvailableEvidence(outage, play)) {
    if (play.seen.includes(part)) parts[part] = { ...parts[part], ...(state && { state }), ...(note && { note }) };
  }
  return { parts: { ...parts, ...option?.parts }, wires: { ...moment.wires, ...option?.wires } };
}

export const getDiagramPartName = ({ diagram }: OutagePage, part: string): string =>
  diagram?.parts.find(({ id }) => id === part)?.name ?? part;
