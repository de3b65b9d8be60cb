/**
 * The lab's state: a set-up, the run that is made of it, the moment that is looked at, and the question that the reader
 * has asked. The run itself is no signal, because it changes in every frame.
 */
import { computed, signal } from '@preact/signals';
import type { WhatIf } from '#content/what-if.ts';
import type { CatalogEntry } from '#protocols/kit/catalog-entry.ts';
import { shortDigest } from '#puzzles/share-link.ts';
import type { Move } from '#simulator/move.ts';
import { moves } from '#simulator/moves.ts';
import type { AnyProtocol } from '#simulator/protocol.ts';
import { scriptLine } from '#simulator/script-line.ts';
import { systemOf } from '#simulator/system.ts';
import type { ActiveFault } from '#lab/active-faults.ts';
import { createLabRun, nothingYet, type LabRun } from '#lab/lab-run.ts';
import { labSetUp, type LabSetUp } from '#lab/lab-set-up.ts';
import { harmfulRun } from '#lab/unlucky-run.ts';
import { firstSettings, type LabSettings, type Past } from '#lab/settings.ts';

/** How far a run has come, for what is not drawn in every frame. */
export interface RunProgress {
  readonly setUp: LabSetUp;
  readonly run: LabRun;
  /** Changes whenever the run has moved on. */
  readonly count: number;
}

/** A question about the cluster, from the guess to the answer. */
export interface Asked {
  readonly whatIf: WhatIf;
  /** The option that the reader has chosen. */
  readonly guess: string | null;
  readonly isAnswered: boolean;
}

export type LabModel = ReturnType<typeof createLabModel>;

/** At normal speed a message travels for this long, whatever the units of its protocol are. */
const MESSAGE_MS = 60;
const SLOWER = 4;
/** A question is played within this time. */
const QUESTION_MS = 5_000;
/** A tab that slept does not catch up. */
const LONGEST_FRAME_MS = 50;
/** A move that is shown again stays for this long, so that one can follow it. */
const REPLAYED_MOVE_MS = 900;
/** The table is drawn this often while the run plays. */
const DRAW_EVERY_MS = 150;

/** Units of virtual time that pass in a millisecond at normal speed. */
export function paceOf({ timed }: LabSetUp): number {
  const [least, most] = timed.link.latency;
  return Math.max(0.001, (least + most) / 2) / MESSAGE_MS;
}

export function createLabModel(entries: readonly CatalogEntry[], first: LabSettings = firstSettings) {
  const settings = signal(first);
  /** Why the settings make no cluster, or why a link does not lead where it did, in a sentence. */
  const fault = signal<string | null>(null);
  const progress = signal<RunProgress | null>(null);
  const isPlaying = signal(false);
  const isSlow = signal(false);
  const asked = signal<Asked | null>(null);
  /** Whether seeds are being tried to find one with which the missing rule does harm. */
  const isSearching = signal(false);
  /** The place among the kept happenings that is looked at, or `null` for the latest. */
  const looked = signal<number | null>(null);
  let sinceDrawnMs = 0;

  const last = (): number => (progress.peek()?.run.kept().length ?? 0) - 1;
  const show = (run: LabRun, setUp: LabSetUp): void => {
    progress.value = { setUp, run, count: run.count() };
    sinceDrawnMs = 0;
  };
  const showAgain = (): void => {
    const before = progress.peek();
    if (before) show(before.run, before.setUp);
  };
  const pause = (): void => {
    isPlaying.value = false;
    showAgain();
  };

  const setUpFor = (next: LabSettings): LabSetUp | null => {
    const entry = entries.find(({ id }) => id === next.protocol);
    const made = entry && labSetUp(entry, next);
    fault.value = made === undefined ? `There is no protocol “${next.protocol}”.` : made.ok ? null : made.fault;
    return made?.ok ? made.value : null;
  };

  /** Starts a run from the settings, and stops it where they say. */
  const begin = (next: LabSettings): void => {
    isPlaying.value = false;
    asked.value = null;
    looked.value = null;
    const { position, script, time, told, ...kept } = next;
    const setUp = setUpFor(next);
    settings.value = told && setUp ? { ...kept, faults: setUp.faults } : kept;
    if (setUp === null) {
      progress.value = null;
      return;
    }
    let run = createLabRun(setUp, position);
    if (position && shortDigest(systemOf(setUp.setup), run.world()) !== position.end) {
      fault.value = 'The lab has changed since this link was made, so the run starts from its beginning.';
      run = createLabRun(setUp);
    }
    if (script && !playScript(setUp, run, script))
      fault.value = 'The lab has changed since this link was made, so not all of its moves could be made.';
    if (time !== undefined) takeTo(run, time);
    show(run, setUp);
  };

  /** Goes back to a moment that is still kept. What happened after it is forgotten. */
  const takeOverAt = (past: Past): void => {
    const before = progress.peek();
    if (!before) return;
    looked.value = null;
    show(createLabRun(before.setUp, past), before.setUp);
  };
  /** Begins the run of a question, and stops it where the question is asked. */
  const beginQuestion = ({ protocol, system, seed, from, faults }: WhatIf): void =>
    begin({ protocol, ...system, seed, told: faults, time: from });
  /** The question whose answer is being played. */
  const openQuestion = (): Asked | null => {
    const question = asked.peek();
    return question === null || question.guess === null || question.isAnswered ? null : question;
  };
  const pastAt = (place: number): Past => progress.peek()?.run.kept()[place]?.past ?? nothingYet;
  /** What led to the moment that is looked at. */
  const pastHere = (): Past => {
    const place = looked.peek();
    return place === null ? (progress.peek()?.run.past() ?? nothingYet) : pastAt(place);
  };

  /** Shows a run in which the missing rule does harm, from its beginning. */
  const showHarm = (script: readonly string[], made: readonly Move<AnyProtocol>[] = [], seed?: number): void => {
    const { protocol, broken, seed: own } = settings.peek();
    begin({ protocol, broken, seed: seed ?? own, rounds: 1, script });
    for (const move of made) progress.peek()?.run.make(move);
    showAgain();
    looked.value = -1;
  };

  begin(first);
  return {
    settings,
    fault,
    progress,
    isPlaying,
    isSlow,
    asked,
    isSearching,
    entries,
    /** The place among the kept happenings that is looked at. -1 is before the first. */
    cursor: computed(() => (progress.value, looked.value ?? last())),
    change: begin,

    /** Goes on from the moment that is looked at. What has happened already is shown again, move by move. */
    play: () => {
      const before = progress.peek();
      if (before === null || (before.run.hasEnded() && looked.peek() === null)) return;
      isPlaying.value = true;
    },
    /** Whether the run shows again what has happened already. */
    isReplaying: computed(() => isPlaying.value && looked.value !== null),
    pastHere,
    pause,
    toggleSpeed: () => {
      isSlow.value = !isSlow.peek();
    },
    step: () => {
      isPlaying.value = false;
      const place = looked.peek();
      if (place !== null) looked.value = place + 1 >= last() ? null : place + 1;
      else progress.peek()?.run.step();
      showAgain();
    },
    seek: (place: number) => {
      isPlaying.value = false;
      looked.value = place >= last() ? null : Math.max(-1, place);
      showAgain();
    },

    /** Makes moves of the reader, or repairs the network, at the moment that is looked at. */
    act: ({ moves: made, ends = [] }: Pick<ActiveFault, 'moves' | 'ends'>) => {
      // What happens from here on has nothing to do with the question any more.
      asked.value = null;
      if (looked.peek() !== null) takeOverAt(pastAt(looked.peek() ?? -1));
      const run = progress.peek()?.run;
      for (const each of made) run?.make(each);
      for (const fault of ends) run?.repairNetwork(fault);
      showAgain();
    },

    /** A link to the moment that is looked at. */
    settingsHere: (): LabSettings => {
      const before = progress.peek();
      if (before === null) return settings.peek();
      const { setUp, run } = before;
      const question = asked.peek()?.whatIf;
      if (question) return { protocol: question.protocol, seed: question.seed, ask: question.id };
      const place = looked.peek();
      const world = place === null ? run.world() : (run.kept()[place]?.world ?? run.before());
      return { ...settings.peek(), position: { ...pastHere(), end: shortDigest(systemOf(setUp.setup), world) } };
    },

    /** Asks a question about a cluster of its own. The run waits for the reader's guess. */
    ask: (whatIf: WhatIf) => {
      beginQuestion(whatIf);
      asked.value = { whatIf, guess: null, isAnswered: false };
    },
    /** Plays the answer, or shows its end at once. */
    guess: (option: string, hasMotion: boolean) => {
      const before = asked.peek();
      if (before === null) return;
      // The reader may have played on or interfered in the meantime, and the answer must not depend on that.
      beginQuestion(before.whatIf);
      asked.value = { ...before, guess: option, isAnswered: !hasMotion };
      isPlaying.value = hasMotion;
      const run = progress.peek()?.run;
      if (run && !hasMotion) takeTo(run, before.whatIf.until);
      showAgain();
    },

    showHarm,

    /**
     * Looks for another run in which the missing rule does harm. If the reader changes the settings in the meantime, the
     * search ends without a word.
     */
    findHarm: async (isLate: () => boolean, rest: () => Promise<void>) => {
      const from = settings.peek();
      const { broken, protocol } = from;
      const entry = entries.find(({ id }) => id === protocol);
      const told = entry?.harmfulRuns?.[broken ?? ''];
      if (told) return showHarm(told);
      if (!entry) return;
      isSearching.value = true;
      const example = entry.example(broken);
      const last = from.seed + SEEDS_TRIED;
      let found: readonly Move<AnyProtocol>[] | null = null;
      let { seed } = from;
      while (found === null && seed < last) {
        found = harmfulRun(example, ++seed);
        if (found !== null || !isLate()) continue;
        await rest();
        if (settings.peek() !== from) break;
      }
      isSearching.value = false;
      if (settings.peek() !== from) return;
      if (found) showHarm([], found, seed);
      else fault.value = 'None of the other runs that were tried breaks it. It takes an unlucky order of events.';
    },

    /** Time passes. `isLate` says whether this frame has used up its share. */
    frame: (elapsedMs: number, isLate: () => boolean) => {
      const before = progress.peek();
      if (before === null || !isPlaying.peek()) return;
      const { run, setUp } = before;
      const place = looked.peek();
      if (place !== null) {
        sinceDrawnMs += elapsedMs;
        if (sinceDrawnMs < REPLAYED_MOVE_MS * (isSlow.peek() ? 2 : 1)) return;
        looked.value = place + 1 >= last() ? null : place + 1;
        // A run that broke a rule with its last move has come to its point.
        if (looked.peek() === null && run.violation() !== null) isPlaying.value = false;
        showAgain();
        return;
      }
      const question = openQuestion();
      const hadBroken = run.violation() !== null;
      const pace = question
        ? (question.whatIf.until - question.whatIf.from) / QUESTION_MS
        : paceOf(setUp) / (isSlow.peek() ? SLOWER : 1);
      const wanted = run.now() + Math.min(elapsedMs, LONGEST_FRAME_MS) * pace;
      const until = Math.min(wanted, question?.whatIf.until ?? Infinity);
      const isThere = run.advance(until, () => !isLate());
      sinceDrawnMs += elapsedMs;
      if (question && isThere && until === question.whatIf.until) {
        asked.value = { ...question, isAnswered: true };
        pause();
      } else if (question === null && (run.hasEnded() || (!hadBroken && run.violation() !== null))) pause();
      else if (sinceDrawnMs >= DRAW_EVERY_MS) showAgain();
    },
  };
}

/** A phone tries this many in some ten seconds. */
const SEEDS_TRIED = 20_000;

/** Takes the run to a time. It stops once on the way if a rule is broken, and then goes on. */
function takeTo(run: LabRun, time: number): void {
  if (!run.advance(time, () => true)) run.advance(time, () => true);
}

/** Makes the moves of a script, and returns whether all of them were possible. */
function playScript({ setup }: LabSetUp, run: LabRun, script: readonly string[]): boolean {
  return script.every((line) => {
    const move = moves(setup, run.world()).find((possible) => scriptLine(setup, run.world(), possible) === line);
    if (move) run.make(move);
    return move !== undefined;
  });
}
