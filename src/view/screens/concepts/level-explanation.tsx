import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { strengthLabels } from '#view/features/memory/memory-labels.ts';
import {
  type ConceptLevel,
  type LevelRequirement,
  MISS_STREAK_THRESHOLD,
  strengths,
} from '#study/progress/memory/concept-level.ts';

/** Why a concept has its level, and what the next one needs, in numbers that the learner can check. */
export function LevelExplanation({ level }: { readonly level: ConceptLevel }): VNode {
  if (level.isFading) {
    return (
      <p>
        Most of its cards went over a week past their due date, so your last answers no longer show what you know. It
        stops fading as you recall them in your reviews.
      </p>
    );
  }
  const next = level.requirements[strengths.indexOf(level.strength)];
  return (
    <>
      <p>{formatReason(level)}</p>
      {next ? (
        <div class="stack tight">
          <p>To reach {strengthLabels[next.strength]}:</p>
          <ul class="bullets">
            {listUnmetRequirements(level, next).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </div>
      ) : (
        <p>That’s the highest level. It drops if you recall fewer than {formatRecallsNeeded(level)}.</p>
      )}
    </>
  );
}

function formatReason({ strength, hasCardAnswers, recent, requirements, cardCount }: ConceptLevel): string {
  if (!hasCardAnswers) return 'You haven’t reviewed any of its cards yet.';
  const recall = `You recalled ${recent.recalled} of the last ${formatCount(recent.total, 'different card')} you were asked.`;
  const earned = requirements.find((requirement) => requirement.strength === strength);
  if (!earned) return recall;
  const cards = `${earned.heldCards} of its ${formatCount(cardCount, 'main card')}`;
  return `${recall} You’ve remembered ${cards} for at least ${earned.heldDays} days without a miss.`;
}

function listUnmetRequirements(level: ConceptLevel, next: LevelRequirement): readonly string[] {
  const { heldDays, heldCards, minHeldCards, minRecalled } = next;
  const cards = `${minHeldCards} of its ${formatCount(level.cardCount, 'main card')}`;
  return [
    level.hasMissStreak &&
      next.strength !== 'familiar' &&
      `Recall any of its cards at the first try. Your last ${MISS_STREAK_THRESHOLD} first tries were all misses.`,
    level.hasCardAnswers &&
      level.recent.recalled < minRecalled &&
      `Recall at least ${minRecalled} of the last ${formatCount(level.recent.total, 'card')}. A missed card counts again once you recall it on a later day.`,
    heldCards < minHeldCards &&
      `Remember ${cards} for ${heldDays} days without a miss. So far, your reviews have shown that for ${heldCards || 'none'}.`,
  ].filter((text) => text !== false);
}

const formatRecallsNeeded = ({ requirements, recent }: ConceptLevel): string =>
  `${requirements.at(-1)?.minRecalled ?? 0} of the last ${recent.total}`;
