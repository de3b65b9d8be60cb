/** Reads the address of a bucket in the forms that people paste. Only the server can tell where a folder in it begins. */
import { failed, ok, type Result } from '#base/result.ts';
import { type RemoteUrlError, toBaseUrl, parseWebUrl } from './web-url.ts';

/** Most services accept the region that Amazon began with, and the others name theirs when they refuse it. */
const USUAL_REGION = 'us-east-1';

/** Amazon, Backblaze and Wasabi; Scaleway and OVHcloud; Hetzner. */
const regionsInHosts = [
  /(?:^|\.)s3[.-](?:dualstack\.)?([a-z]+(?:-[a-z]+)+-\d+)\./,
  /(?:^|\.)s3\.([a-z-]+)\.(?:scw\.cloud|io\.cloud\.ovh\.net)$/,
  /(?:^|\.)([a-z]+\d)\.your-objectstorage\.com$/,
];

export function parseBucketUrl(
  typed: string,
  typedRegion: string,
  accessKeyId: string,
): Result<{ readonly address: string; readonly region: string }, RemoteUrlError> {
  const [, path] = /^(?:s3:\/\/|arn:aws:s3:::)(.+?)(?:\/\*)?$/i.exec(typed) ?? [];
  // Such a name does not say whose bucket it is, but the ids of Amazon's access keys begin like this.
  if (path !== undefined) return accessKeyId.startsWith('AKIA') ? atAmazon(path, typedRegion) : failed('no-server');
  const url = parseWebUrl(typed);
  if (!url.ok) return url;
  const { hostname, pathname, searchParams } = url.value;
  const [, bucket] = /^\/s3\/buckets\/([^/]+)/.exec(pathname) ?? [];
  if (bucket !== undefined && /(^|\.)console\.aws\.amazon\.com$/.test(hostname)) {
    return atAmazon(`${bucket}/${searchParams.get('prefix') ?? ''}`, typedRegion || (searchParams.get('region') ?? ''));
  }
  const named = regionsInHosts.map((pattern) => pattern.exec(hostname)?.[1]).find(Boolean);
  return ok({ address: toBaseUrl(url.value), region: typedRegion || (named ?? USUAL_REGION) });
}

function atAmazon(path: string, region: string): ReturnType<typeof parseBucketUrl> {
  const [bucket = '', ...folders] = path.split('/');
  if (!/^[a-z\d][a-z\d.-]+$/.test(bucket) || !/^[a-z\d-]*$/.test(region)) return failed('malformed');
  const host = region === '' ? 's3.amazonaws.com' : `s3.${region}.amazonaws.com`;
  // Amazon's certificates do not cover a name with dots, so such a bucket stands in the path.
  const root = bucket.includes('.') ? `${host}/${bucket}` : `${bucket}.${host}`;
  const url = parseWebUrl([root, ...folders.map(encodeURIComponent)].join('/'));
  return url.ok ? ok({ address: toBaseUrl(url.value), region: region || USUAL_REGION }) : url;
}
