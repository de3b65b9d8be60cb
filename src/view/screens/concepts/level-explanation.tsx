import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { strengthLabels } from '#view/features/memory/memory-labels.ts';
import {
  type ConceptLevel,
  type LevelRequirement,
  MISS_STREAK_THRESHOLD,
  strengths,
} from '#study/progress/memory/concept-level.ts';

/** Explains why a concept has its level and what the next level requires, with numbers that the learner can check. */
export function LevelExplanation({ level }: { readonly level: ConceptLevel }): VNode {
  if (level.isFading) {
    return (
      <p>
        Most of its cards went over a week past their due date, so your last answers no longer show what you know. It
        stops fading as you recall them in your reviews.
      </p>
    );
  }
  // `requirements` omits the lowest strength, so the current strength's index is that of the next requirement.
  const nextRequirement = level.requirements[strengths.indexOf(level.strength)];
  return (
    <>
      <p>{describeLevelReason(level)}</p>
      {nextRequirement ? (
        <div class="stack tight">
          <p>To reach {strengthLabels[nextRequirement.strength]}:</p>
          <ul class="bullets">
            {listUnmetRequirements(level, nextRequirement).map((text) => (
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

function describeLevelReason({ strength, hasCardAnswers, recent, requirements, cardCount }: ConceptLevel): string {
  if (!hasCardAnswers) return 'You haven’t reviewed any of its cards yet.';
  const recallText = `You recalled ${recent.recalled} of the last ${formatCount(recent.total, 'different card')} you were asked.`;
  const metRequirement = requirements.find((requirement) => requirement.strength === strength);
  if (!metRequirement) return recallText;
  const cardsText = `${metRequirement.heldCards} of its ${formatCount(cardCount, 'main card')}`;
  return `${recallText} You’ve remembered ${cardsText} for at least ${metRequirement.heldDays} days without a miss.`;
}

/** Returns one instruction for each condition of the next level that the learner doesn't meet yet. */
function listUnmetRequirements(level: ConceptLevel, nextRequirement: LevelRequirement): readonly string[] {
  const { heldDays, heldCards, minHeldCards, minRecalled } = nextRequirement;
  const cardsText = `${minHeldCards} of its ${formatCount(level.cardCount, 'main card')}`;
  return [
    // A run of misses keeps a concept below Strong, but doesn't stop it from reaching Familiar.
    level.hasMissStreak &&
      nextRequirement.strength !== 'familiar' &&
      `Recall any of its cards at the first try. Your last ${MISS_STREAK_THRESHOLD} first tries were all misses.`,
    level.hasCardAnswers &&
      level.recent.recalled < minRecalled &&
      `Recall at least ${minRecalled} of the last ${formatCount(level.recent.total, 'card')}. A missed card counts again once you recall it on a later day.`,
    heldCards < minHeldCards &&
      `Remember ${cardsText} for ${heldDays} days without a miss. So far, your reviews have shown that for ${heldCards || 'none'}.`,
  ].filter((text) => text !== false);
}

/** Returns the highest level's recall threshold, such as "8 of the last 10". */
const formatRecallsNeeded = ({ requirements, recent }: ConceptLevel): string =>
  `${requirements.at(-1)?.minRecalled ?? 0} of the last ${recent.total}`;
