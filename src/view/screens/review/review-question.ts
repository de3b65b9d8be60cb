import type { Item } from '#content/questions/item.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { GradePreview } from '#device/services/study/grading.ts';

export interface ReviewQuestion {
  /** A missed question or a drill takes its card's place and grades it. A quiz question follows the review, unscored. */
  readonly kind: 'missed' | 'drill' | 'quiz';
  readonly item: Item;
  readonly module: string;
  readonly card: string;
}

export interface QuestionAnswer {
  readonly isRight: boolean;
  /** Set if the answer graded the card, which only the card's last question does. */
  readonly grading?: { readonly grade: Grade; readonly preview: GradePreview };
}
