/** The deck of the course's optional cards. */
export const DEEPER_DECK_NAME = 'Go deeper';
/** The deck of cards that the learner typed in outside any imported deck. */
export const WRITTEN_DECK_NAME = 'Cards you wrote';
