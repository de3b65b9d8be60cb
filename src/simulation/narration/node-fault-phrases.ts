/**
 * Phrases for node faults, shared by all protocols. `verbs` names the fault, and `consequences` continues the
 * sentence. Each pair is `[singular, plural]`.
 */
export const nodeFaultPhrases = {
  crash: {
    verbs: ['crashes', 'crash'],
    consequences: [', and keeps only what’s on disk', ', and keep only what’s on disk'],
  },
  restart: {
    verbs: ['restarts', 'restart'],
    consequences: [' with what it had on disk', ' with what they had on disk'],
  },
  pause: {
    verbs: ['pauses', 'pause'],
    consequences: [', so its messages and timers have to wait', ', so their messages and timers have to wait'],
  },
  resume: { verbs: ['resumes', 'resume'], consequences: [' where it left off', ' where they left off'] },
} as const;
