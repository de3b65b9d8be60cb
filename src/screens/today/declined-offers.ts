/** The suggestions that the learner has answered with "Not now". They are kept on this device, as lines of "day path". */
import type { StudyDay } from '#scheduling/study-day.ts';
import { keepText, keptText } from '#services/device/kept-text.ts';

interface Declined {
  readonly day: StudyDay;
  readonly path: string;
}

const DECLINED_DAYS = 7;

export function declinedOffers(today: StudyDay): readonly Declined[] {
  return (keptText('localStorage', 'declinedOffers') ?? '')
    .split('\n')
    .map((line) => line.split(' '))
    .map(([day, path = '']) => ({ day: Number(day), path }))
    .filter(({ day }) => day <= today && today - day < DECLINED_DAYS);
}

export function keepDeclined(declined: readonly Declined[]): void {
  keepText('localStorage', 'declinedOffers', declined.map(({ day, path }) => `${day} ${path}`).join('\n'));
}
