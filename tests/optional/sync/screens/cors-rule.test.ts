/** Runs the printed command in a shell, where `aws` is a function that stands in for a bucket. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { buildCorsCommand, buildCorsRule } from '#optional/sync/screens/cors-rule.ts';

const ORIGIN = 'https://quorum.example';
const otherRule = { AllowedOrigins: ['https://shop.example'], AllowedMethods: ['GET'] };

/** `getRules` is the shell code for `get-bucket-cors`. Returns the configuration that was put, if any. */
function runCommand(getRules: string): unknown {
  const fakeAws = `aws() { if [ "$2" = put-bucket-cors ]; then printf %s "$4"; else ${getRules}; fi; }`;
  const script = [fakeAws, ...buildCorsCommand(ORIGIN)].join('\n');
  const { stdout } = spawnSync('/bin/sh', ['-c', script], { encoding: 'utf8' });
  return stdout === '' ? undefined : JSON.parse(stdout);
}

const failWith = (code: string): string => `echo 'An error occurred (${code})' >&2; return 254`;

test.skipIf(process.platform === 'win32').each([
  ['adds a first rule', failWith('NoSuchCORSConfiguration'), { CORSRules: [buildCorsRule(ORIGIN)] }],
  ['adds a first rule on Garage', failWith('404'), { CORSRules: [buildCorsRule(ORIGIN)] }],
  [
    'keeps the existing rules',
    // This evaluates the query `[CORSRules, `rule`][]`, which is the fourth argument.
    `printf '[%s,%s]' '${JSON.stringify(otherRule)}' "$(printf %s "$4" | cut -d '\`' -f 2)"`,
    { CORSRules: [otherRule, buildCorsRule(ORIGIN)] },
  ],
  ['changes nothing if it can’t read the existing rules', failWith('AccessDenied'), undefined],
])('the CORS command %s', (_title, getRules, expected) => {
  expect(runCommand(getRules)).toEqual(expected);
});
