import type { Grade } from '#study/scheduling/memory.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import styles from './grade-buttons.module.css';

interface GradeButtonsProps {
  /** When the card would next be due for each grade, such as "in 9 days". */
  readonly due: Readonly<Record<Grade, string>>;
  readonly onGrade: (grade: Grade) => void;
  readonly isDisabled?: boolean;
}

interface GradeButton {
  readonly grade: Grade;
  readonly label: string;
  readonly key: string;
}

/** The grades are paired so that a narrow screen wraps them into two rows of two, rather than three and one. */
const GRADE_PAIRS: readonly (readonly GradeButton[])[] = [
  [
    { grade: 'again', label: 'Again', key: '1' },
    { grade: 'hard', label: 'Hard', key: '2' },
  ],
  [
    { grade: 'good', label: 'Good', key: '3' },
    { grade: 'easy', label: 'Easy', key: '4' },
  ],
];

export function GradeButtons({ due, onGrade, isDisabled = false }: GradeButtonsProps) {
  const showsShortcuts = shortcutsEnabled.value;
  useShortcuts(createDigitShortcuts(GRADE_PAIRS.flat(), ({ grade }) => onGrade(grade)));
  return (
    <div class={`buttons ${styles.grades}`} data-whole role="group" aria-label="How well did you remember it?">
      {GRADE_PAIRS.map((pair, index) => (
        <div key={index} class={styles.pair}>
          {pair.map(({ grade, label, key }) => (
            <Button
              key={grade}
              variant={grade === 'good' ? 'go' : 'plain'}
              onClick={() => onGrade(grade)}
              isDisabled={isDisabled}
              shortcut={showsShortcuts ? key : undefined}
            >
              <span class={styles.grade}>
                <span>{label}</span>{' '}
                <small>
                  {due[grade].startsWith('in ') && <span class="hidden-text">in </span>}
                  {due[grade].replace(/^in /, '')}
                </small>
                {showsShortcuts && (
                  <kbd class={styles.key} aria-hidden="true">
                    {key}
                  </kbd>
                )}
              </span>
            </Button>
          ))}
        </div>
      ))}
    </div>
  );
}
