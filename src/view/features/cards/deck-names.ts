export const DEEPER_DECK_NAME = 'Go deeper';
export const WRITTEN_DECK_NAME = 'Cards you wrote';
