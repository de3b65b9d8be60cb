import { useId } from 'preact/hooks';
import type { Repair, RepairChoice, RepairSwitch } from '#content/puzzles/puzzle.ts';
import { costOf, leastCost, repairedSystem, verdictOfRepair } from '#content/puzzles/repair.ts';
import { formattedCount } from '#view/figures/proof/proof-text.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Fold } from './lazy-disclosure.tsx';
import { Proof } from './proof-section.tsx';
import styles from './repair.module.css';
import { StoredRun } from './run-playback.tsx';
import { Verdict } from './round-verdict.tsx';
import type { PuzzleTelling } from './timeline-options.ts';

interface RepairResultProps {
  readonly repair: Repair;
  readonly choice: RepairChoice;
  /** The switches that are on, if the repair was built from a kit. */
  readonly on: readonly RepairSwitch[];
  readonly telling: PuzzleTelling;
}

/** What the search made of a repair: the run that breaks it, or the limits within which it holds and its price. */
export function RepairResult({ repair, choice, on, telling }: RepairResultProps) {
  const { truth, goodTruth, explanation, price } = choice;
  const { harm, good, kit, marks } = repair;
  const system = repairedSystem(repair, choice);
  const verdict = verdictOfRepair(choice);
  const whyId = useId();
  const prices = price === undefined ? on : [{ ...choice, price }];
  return (
    <>
      {truth?.kind === 'possible' && (
        <Verdict
          title={`The solver breaks it in ${formattedCount(truth.par, 'move')}`}
          isRight={false}
          describedBy={whyId}
        >
          This can still happen: <Prose text={harm.text} />.
        </Verdict>
      )}
      {verdict === 'stalls' && (
        <Verdict title="Safe, but too restrictive" isRight={false} describedBy={whyId}>
          This is no longer possible: <Prose text={good.text} />.
        </Verdict>
      )}
      {verdict === 'holds' && (
        <Verdict title="This fix works" describedBy={whyId}>
          {kit && costWords(costOf(on), leastCost(repair, kit))} The solver checked all{' '}
          {formattedCount(truth?.states ?? 0, 'position')}.
        </Verdict>
      )}
      <p class={verdict === 'breaks' ? styles.why : 'read'} id={whyId}>
        <Prose text={explanation} />
      </p>
      {truth?.kind === 'possible' && <StoredRun system={system} path={truth.path} marks={marks} telling={telling} />}
      {verdict === 'holds' && (
        <section class={styles.prices}>
          <h2>What it costs</h2>
          {prices.map((part) => (
            <p key={part.id}>
              <b>
                <Prose text={part.text} />
              </b>{' '}
              <Prose text={part.price} />
            </p>
          ))}
        </section>
      )}
      <Fold summary="Proof and its limits">
        {(wasOpened) =>
          verdict === 'stalls' && goodTruth ? (
            <Proof
              round={{ system, goal: good.when, truth: goodTruth }}
              sought="the good outcome"
              isStarted={wasOpened}
            />
          ) : (
            truth && (
              <Proof
                round={{ system, goal: harm.when, truth }}
                sought="the failure"
                isStarted={wasOpened && verdict === 'holds'}
              />
            )
          )
        }
      </Fold>
    </>
  );
}

const costWords = (cost: number, least: number): string =>
  `It costs ${cost}, ${cost > least ? 'but a cheaper fix also works' : 'and nothing cheaper works'}.`;
