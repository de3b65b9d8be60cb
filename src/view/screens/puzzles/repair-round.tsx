import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Repair, RepairChoice, RepairSwitch } from '#content/puzzles/puzzle.ts';
import {
  buildRepairChoice,
  sumSwitchCosts,
  findMinRepairCost,
  getRepairVerdict,
  type RepairVerdict,
} from '#content/puzzles/repair.ts';
import { Prose } from '#view/figures/prose.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { PuzzleEndFooter } from './puzzle-end-footer.tsx';
import type { PuzzleNextAction } from './puzzle-next-action.ts';
import type { PuzzleModel } from './puzzle-model.ts';
import styles from './puzzle-screen.module.css';
import { RepairResult } from './repair-result.tsx';
import { RepairSwitches } from './repair-switches.tsx';
import { getPuzzleTimelineOptions } from './timeline-options.ts';

interface RepairRoundProps {
  readonly model: PuzzleModel;
  readonly repair: Repair;
  readonly way: PuzzleNextAction;
}

const marks: Readonly<Record<RepairVerdict, string>> = {
  breaks: 'It broke.',
  stalls: 'It’s too restrictive.',
  holds: 'It works.',
};

const holds = (choice: RepairChoice): boolean => getRepairVerdict(choice) === 'holds';

/** The roles are swapped: the player builds or chooses a repair, and the search is the network that attacks it. */
export function RepairRound({ model, repair, way }: RepairRoundProps) {
  const { kit, choices = [] } = repair;
  const [on, setOn] = useState<readonly RepairSwitch[]>([]);
  const [picked, setPicked] = useState<RepairChoice | null>(null);
  const [attacked, setAttacked] = useState<RepairChoice | null>(null);
  const [tried, setTried] = useState<readonly RepairChoice[]>([]);
  const built = kit && sumSwitchCosts(on) <= kit.budget ? buildRepairChoice(repair, kit, on) : null;
  const chosen = kit ? built : picked;
  const task = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    task.current?.focus({ preventScroll: true });
  }, [attacked]);
  const wasTried = ({ id }: RepairChoice): boolean => tried.some((each) => each.id === id);
  const attack = () => {
    if (chosen === null) return;
    if (holds(chosen) && !tried.some(holds)) model.keepRepair(tried.length);
    if (!wasTried(chosen)) setTried([...tried, chosen]);
    setAttacked(chosen);
    setPicked(null);
  };
  if (attacked !== null) {
    const isSolved = tried.some(holds);
    const hasCheaper = kit !== undefined && holds(attacked) && sumSwitchCosts(on) > findMinRepairCost(repair, kit);
    const rebuild = hasCheaper ? 'Find a cheaper fix' : 'Change your fix';
    const change = kit ? rebuild : 'Try another fix';
    const retry = (): void => setAttacked(null);
    return (
      <>
        <RepairResult
          repair={repair}
          choice={attacked}
          enabledSwitches={on}
          telling={getPuzzleTimelineOptions(model.puzzle, repair)}
        />
        {isSolved ? (
          <PuzzleEndFooter nextAction={way} extraAction={<FooterAction onClick={retry}>{change}</FooterAction>} />
        ) : (
          <StudyFooter secondary={way.isCourse && <FooterAction href={way.href}>{way.label}</FooterAction>}>
            <Button variant="go" onClick={retry}>
              {change}
            </Button>
          </StudyFooter>
        )}
      </>
    );
  }
  const optionOf = (choice: RepairChoice) => ({
    id: choice.id,
    text: (
      <>
        <Prose text={choice.text} /> {wasTried(choice) && <strong>{marks[getRepairVerdict(choice)]}</strong>}
      </>
    ),
  });
  return (
    <>
      <div class={styles.task} tabIndex={-1} ref={task}>
        <div class={styles.goal}>
          <p>
            Fix it so this can never happen: <Prose text={repair.harm.text} />.
          </p>
          <p class={styles.rule}>
            This must still be possible: <Prose text={repair.good.text} />.
          </p>
        </div>
        <Prose as="p" class={styles.told} text={repair.problem} />
      </div>
      {kit ? (
        <RepairSwitches kit={kit} enabledSwitches={on} onChange={setOn} />
      ) : (
        <OptionList
          legend="Choose a fix"
          options={choices.map(optionOf)}
          chosen={picked?.id ?? null}
          onChoose={(id) => setPicked(choices.find((choice) => choice.id === id) ?? null)}
          hasDigitShortcuts
        />
      )}
      <StudyFooter>
        <Button variant="go" isDisabled={chosen === null} onClick={attack}>
          {kit && on.length === 0 ? 'Watch it fail without a fix' : 'Test my fix'}
        </Button>
      </StudyFooter>
    </>
  );
}
