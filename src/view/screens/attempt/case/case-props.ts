import type { ComponentChildren } from 'preact';
import type { CaseItem } from '#content/questions/case.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import type { OpenItem } from '#view/features/item/open-item.ts';
import type { AttemptModel } from '../attempt-model.ts';

/** What the frame gives a case. It's apart from the case's code, which a check or a quiz never loads. */
export interface CaseProps {
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
  readonly openCase: OpenItem<CaseItem>;
  /** The footer of the last step. */
  readonly end?: ComponentChildren;
  /** Shows `end` from the verdict on, so that a case doesn't interrupt a walk through the exam's mistakes. */
  readonly isFixOptional?: boolean;
}
