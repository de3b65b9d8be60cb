import type { Item } from '#content/questions/item.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { GradePreview } from '#device/services/study/grading.ts';

export interface ReviewQuestion {
  /**
   * A missed question or a drill replaces its card and grades it. A quiz question comes after the review and isn't
   * scored.
   */
  readonly kind: 'missed' | 'drill' | 'quiz';
  readonly item: Item;
  readonly module: string;
  readonly card: string;
}

export interface QuestionAnswer {
  readonly isRight: boolean;
  /** Set if this answer graded the card. If a card has several questions, only the last answer does. */
  readonly grading?: { readonly grade: Grade; readonly preview: GradePreview };
}
