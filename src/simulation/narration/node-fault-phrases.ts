/** A fault of nodes and what it means, which is the same in all protocols: first for one node, and then for several. */
export const nodeFaultPhrases = {
  crash: {
    verbs: ['crashes', 'crash'],
    meanings: [', and keeps only what’s on disk', ', and keep only what’s on disk'],
  },
  restart: {
    verbs: ['restarts', 'restart'],
    meanings: [' with what it had on disk', ' with what they had on disk'],
  },
  pause: {
    verbs: ['pauses', 'pause'],
    meanings: [', so its messages and timers have to wait', ', so their messages and timers have to wait'],
  },
  resume: { verbs: ['resumes', 'resume'], meanings: [' where it left off', ' where they left off'] },
} as const;
