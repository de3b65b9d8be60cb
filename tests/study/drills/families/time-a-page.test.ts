import { timeAPage } from '#study/drills/families/time-a-page.ts';
import { testFamily } from '../family-properties.ts';

// Simulates the page's calls, one millisecond at a time.
testFamily(timeAPage, ({ calls }) => {
  let pendingCalls = calls.map((call) => ({ call, spentMs: 0, answers: 0 }));
  let elapsedMs = 0;
  for (; pendingCalls.length > 0; elapsedMs++) {
    for (const pendingCall of pendingCalls) {
      if (pendingCalls.some(({ call }) => pendingCall.call.needs.includes(call.name))) continue;
      if (++pendingCall.spentMs % pendingCall.call.roundTripMs === 0) pendingCall.answers++;
    }
    pendingCalls = pendingCalls.filter(({ call, answers }) => answers < call.times);
  }
  return [`${elapsedMs} ms`];
});
