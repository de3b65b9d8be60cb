import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { newToken } from '#device/storage/new-token.ts';
import { fileName } from '#device/sync/file-names.ts';
import { OPEN_FILE_CHARACTERS } from '#device/sync/sync-limits.ts';
import type { Pairing } from '#device/sync/pairing.ts';
import { importKey, seal } from '#device/sync/sealing.ts';
import { newKey } from '#device/services/sync/sync-code.ts';
import { type FakeGitHub, startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { type Bench, inChromium } from './bench-run.ts';
import { builtPage } from './build-page.ts';
import { bulkRows } from './bulk-write.ts';
import { counted, kilobytes, type Measured, median, milliseconds } from './measure.ts';
import type { PageBenches } from './page/page.ts';
import { processorMsOf } from './cpu-time.ts';
import { eventsOf, yearLearner } from './year-learner.ts';

const DAY_MS = 86_400_000;
const REVIEWS_PER_DAY = 100;

/** Measures sync in Chromium against the fake GitHub, whose base64 makes it the dearest kind of storage. */
export async function* benchSync(bench: Bench): AsyncIterable<Measured> {
  const site = await builtPage(bench.root, bench.folder, 'page');
  const history = eventsOf(await yearLearner(bench));
  const github = await startFakeGitHub();
  try {
    const pairing = await storageWith(github, history);
    yield* await bulkRows(bench, site, `a new device joins ${counted(history.length)} events`, async (page, url) => {
      await page.goto(url);
      return processorMsOf(page, async () => {
        const received = await callIn(page)('runSync', 'quorum', pairing);
        assert(received === history.length, 'a new device receives the whole log');
      });
    });
    yield* inChromium(site, async function* (browser, url) {
      const page = await browser.newPage();
      await page.goto(url);
      const grades = history.filter(({ kind }) => kind === 'cardGraded').map(bodyOf);
      yield* measureDays(page, github, pairing, grades, bench.patience.scale === 1 ? 6 : 1);
    });
  } finally {
    await github.stop();
  }
}

const callIn =
  (page: Page) =>
  <Name extends keyof PageBenches>(name: Name, ...given: Parameters<PageBenches[Name]>) =>
    page.evaluate(([called, values]) => Reflect.get(globalThis, 'benches')[called](...values), [
      name,
      given as unknown[],
    ] as const) as ReturnType<PageBenches[Name]>;

/** Within six days, a device's open file fills up once, so the dearest day is among them. */
async function* measureDays(
  page: Page,
  github: FakeGitHub,
  pairing: Pairing,
  grades: readonly EventBody[],
  days: number,
): AsyncIterable<Measured> {
  const call = callIn(page);
  const trafficOf = async (device: string) => {
    github.requests.length = 0;
    await call('runSync', device, pairing);
    return { requests: [...github.requests], bytes: github.requests.reduce((sum, { bytes }) => sum + bytes, 0) };
  };

  await trafficOf('phone');
  const { requests } = await trafficOf('phone');
  yield { what: 'requests when nothing is new, with CORS checks', measured: counted(requests.length), budget: '≤ 2' };

  const end = Date.now();
  const gradesOf = (day: number) => grades.slice(day * REVIEWS_PER_DAY, (day + 1) * REVIEWS_PER_DAY);
  const grade = grades[0] as EventBody;
  const duringFirst = await call('gradeDuringSync', 'laptop', pairing, grade, end);
  const sent: number[] = [];
  const received: number[] = [];
  for (let day = 1; day <= days; day++) {
    await call('study', 'phone', gradesOf(day), end + day * DAY_MS);
    sent.push((await trafficOf('phone')).bytes);
    received.push((await trafficOf('laptop')).bytes);
  }
  yield {
    what: `bodies sent and read for a day of ${REVIEWS_PER_DAY} reviews, at most`,
    measured: kilobytes(Math.max(...sent)),
    budget: '≤ 100 KB',
  };
  yield { what: '  on the other device', measured: kilobytes(Math.max(...received)), budget: '≤ 100 KB' };

  await call('study', 'phone', gradesOf(0), end + (days + 1) * DAY_MS);
  await trafficOf('phone');
  const duringDay = await call('gradeDuringSync', 'laptop', pairing, grade, end + (days + 2) * DAY_MS);
  const spread = (times: readonly number[]) => `${milliseconds(median(times))} · ${milliseconds(Math.max(...times))}`;
  yield {
    what: 'a grade while a day comes in, median · slowest',
    measured: spread(duringDay),
    budget: '≤ 150 ms',
  };
  yield {
    what: '  while the whole log comes to a device that has cards',
    measured: spread(duringFirst),
    budget: '≤ 150 ms',
  };
}

function bodyOf(event: LogEvent): EventBody {
  const head = ['id', 'device', 'seq', 'at', 'offset', 'tick'];
  return Object.fromEntries(Object.entries(event).filter(([name]) => !head.includes(name))) as EventBody;
}

/** A repository as daily use leaves it, with many small files. */
async function storageWith(github: FakeGitHub, history: readonly LogEvent[]): Promise<Pairing> {
  const pairing = { access: (await github.newStorage()).access, key: newKey() };
  const key = await importKey(pairing.key);
  const device = newToken();
  const files = [...github.repositories.values()].at(-1);
  const texts = [''];
  for (const event of history) {
    if ((texts.at(-1)?.length ?? 0) >= OPEN_FILE_CHARACTERS) texts.push('');
    texts[texts.length - 1] += `${JSON.stringify(event)}\n`;
  }
  for (const [index, text] of texts.entries()) {
    const name = fileName({ keyId: key.id, device, number: index + 1 });
    files?.set(`quorum/${name}`, Buffer.from(await seal(key, name, text)));
  }
  return pairing;
}
