import type { ReferencePage } from '#content/reference/reference-page.ts';

/** A reference page about two-phase commit, for the fixture course. */
export const validReferencePage = (): ReferencePage => ({
  protocol: 'two-phase-commit',
  name: 'Two-phase commit',
  summary: 'Every [crossing](concept:crossing) happens on both sides or on none.',
  sections: ['two-harbours'],
  concepts: ['crossing'],
  state: [
    {
      role: 'Participants',
      keeps: [
        { name: 'vote', isOnDisk: true, text: 'The promise to land.', ifLost: { text: 'The ferry lands in vain.' } },
        { name: 'patience', isOnDisk: false, text: 'How long it waits.', ifLost: { text: 'Nothing breaks.' } },
      ],
    },
  ],
  messages: [
    { name: 'Prepare', text: 'The pilot asks.', fields: [{ name: 'berthNumber', text: 'Where the ferry lands.' }] },
  ],
  rules: [
    {
      role: 'Participants',
      rules: [
        {
          id: 'wait-in-doubt',
          text: 'When a harbour has said **yes**, it waits for the pilot.',
          from: { source: 'harbour-1999', place: '§3' },
          without: { text: 'One harbour sends away what the other expects.', broken: 'participantAbortsAlone' },
        },
      ],
    },
  ],
  inLab: 'The lab has no tides.',
});
