/** The folded lists of what an import leaves out, changes or cannot match. */
import { useState } from 'preact/hooks';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import { dropBlankCells } from '#study/card-files/source-rows.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { type ImportPlan, listShortenedTexts } from '#device/services/cards/import-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import type { PreviewStep } from './import-model.ts';
import styles from './import-screen.module.css';
import { isSkippedRowWarning, getWarningRank, describeImportWarning, truncateWithEllipsis } from './import-messages.ts';

const FIRST_REMARKS = 10;
const MORE_REMARKS = 200;

export const getUnmatchedTexts = ({ preview }: PreviewStep, plan: ImportPlan): ImportPlan['unmatched'] =>
  preview.isTooMany ? [] : plan.unmatched;

export const hasWarningLists = (step: PreviewStep, plan: ImportPlan): boolean =>
  step.preview.remarks.length > 0 || getUnmatchedTexts(step, plan).length > 0 || listShortenedTexts(plan).length > 0;

interface RemarkListsProps {
  readonly step: PreviewStep;
  /** With the pairs that the learner has parted. */
  readonly plan: ImportPlan;
  readonly startsOpen: boolean;
}

export function WarningLists({ step, plan, startsOpen }: RemarkListsProps) {
  const { remarks, largeImages } = step.preview;
  const large = new Set(largeImages);
  const itemOf = (remark: ImportWarning): Item => [
    describeImportWarning(remark, step.source, large),
    dropBlankCells(remark.row.cells).join(' · '),
  ];
  return (
    <>
      <Remarks title="Skipped" remarks={remarks.filter(isSkippedRowWarning)} itemOf={itemOf} isOpen={startsOpen} />
      <Remarks title="Worth checking" remarks={worthChecking(remarks)} itemOf={itemOf} />
      <Remarks
        title="Much shorter"
        remarks={listShortenedTexts(plan)}
        itemOf={({ mine = {}, outcome }) => {
          const { answer = '' } = { ...mine, ...outcome.edit?.texts };
          const question = truncateWithEllipsis(cardSideToPlainText(mine['prompt'] ?? '', 'markdown'), 120);
          return [question, answer && `The file’s answer: ${cardSideToPlainText(answer, 'markdown')}`];
        }}
      />
      <Remarks
        title="No longer in the file"
        remarks={getUnmatchedTexts(step, plan)}
        itemOf={({ prompt }) => [truncateWithEllipsis(cardSideToPlainText(prompt, 'markdown'), 120), '']}
      />
    </>
  );
}

/** The first of the added remarks takes the focus, because the button that added them may be gone. */
const focus = (item: HTMLElement | null) => item?.focus();

const worthChecking = (remarks: readonly ImportWarning[]): readonly ImportWarning[] =>
  remarks
    .filter((remark) => !isSkippedRowWarning(remark))
    .sort((one, other) => getWarningRank(one) - getWarningRank(other));

type Item = readonly [words: string, cells: string];

interface RemarksProps<Listed> {
  readonly title: string;
  readonly remarks: readonly Listed[];
  readonly itemOf: (remark: Listed) => Item;
  readonly isOpen?: boolean;
}

function Remarks<Listed>({ title, remarks, itemOf, isOpen = false }: RemarksProps<Listed>) {
  const [shown, setShown] = useState(FIRST_REMARKS);
  if (remarks.length === 0) return null;
  const rest = remarks.length - shown;
  return (
    <CollapsibleRow title={title} end={remarks.length} isOpen={isOpen}>
      <ul class="stack" aria-label={title}>
        {remarks
          .slice(0, shown)
          .map(itemOf)
          .map(([words, cells], index) => (
            <li key={index} {...(index === shown - MORE_REMARKS && { tabIndex: -1, ref: focus })}>
              {words}
              <span class={`quiet ${styles.cells}`} dir="auto">
                {truncateWithEllipsis(cells, 120)}
              </span>
            </li>
          ))}
      </ul>
      {rest > 0 && (
        <Button onClick={() => setShown(shown + MORE_REMARKS)}>
          {rest > MORE_REMARKS ? `Show ${MORE_REMARKS} more of ${rest}` : `Show ${rest} more`}
        </Button>
      )}
    </CollapsibleRow>
  );
}
