/** The deck of the course's optional cards. */
export const DEEPER_DECK_NAME = 'Go deeper';
/** The deck of cards that the learner typed in, as opposed to imported. */
export const WRITTEN_DECK_NAME = 'Cards you wrote';
