import { timeAPage } from '#study/drills/families/time-a-page.ts';
import { testFamily } from '../family-properties.ts';

// Lets the page run, one millisecond at a time.
testFamily(timeAPage, ({ calls }) => {
  let open = calls.map((call) => ({ call, spentMs: 0, answers: 0 }));
  let elapsedMs = 0;
  for (; open.length > 0; elapsedMs++) {
    for (const one of open) {
      if (open.some(({ call }) => one.call.needs.includes(call.name))) continue;
      if (++one.spentMs % one.call.roundTripMs === 0) one.answers++;
    }
    open = open.filter(({ call, answers }) => answers < call.times);
  }
  return [`${elapsedMs} ms`];
});
