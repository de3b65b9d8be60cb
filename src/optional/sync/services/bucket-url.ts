/**
 * Parses a bucket URL in the forms that people paste: a web URL, an `s3://` URL, an ARN or a link to the AWS console. A
 * web URL isn't split into bucket and folder, because only the server can tell which part is which.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { type RemoteUrlError, toBaseUrl, parseWebUrl } from './web-url.ts';

/** Most services accept Amazon's original region, and the others name their own when they reject it. */
const DEFAULT_REGION = 'us-east-1';

/**
 * Each pattern captures the region in a host name. In order, they cover Amazon, Backblaze and Wasabi; Scaleway and
 * OVHcloud; and Hetzner.
 */
const HOST_REGION_PATTERNS = [
  /(?:^|\.)s3[.-](?:dualstack\.)?([a-z]+(?:-[a-z]+)+-\d+)\./,
  /(?:^|\.)s3\.([a-z-]+)\.(?:scw\.cloud|io\.cloud\.ovh\.net)$/,
  /(?:^|\.)([a-z]+\d)\.your-objectstorage\.com$/,
];

export function parseBucketUrl(
  inputUrl: string,
  inputRegion: string,
  accessKeyId: string,
): Result<{ readonly address: string; readonly region: string }, RemoteUrlError> {
  const [, path] = /^(?:s3:\/\/|arn:aws:s3:::)(.+?)(?:\/\*)?$/i.exec(inputUrl) ?? [];
  // An `s3://` URL or an ARN doesn't name a server, but Amazon's access key IDs start with AKIA.
  if (path !== undefined) {
    return accessKeyId.startsWith('AKIA') ? resolveAmazonBucket(path, inputRegion) : failed('no-server');
  }
  const url = parseWebUrl(inputUrl);
  if (!url.ok) return url;
  const { hostname, pathname, searchParams } = url.value;
  const [, bucket] = /^\/s3\/buckets\/([^/]+)/.exec(pathname) ?? [];
  if (bucket !== undefined && /(^|\.)console\.aws\.amazon\.com$/.test(hostname)) {
    return resolveAmazonBucket(
      `${bucket}/${searchParams.get('prefix') ?? ''}`,
      inputRegion || (searchParams.get('region') ?? ''),
    );
  }
  const hostRegion = HOST_REGION_PATTERNS.map((pattern) => pattern.exec(hostname)?.[1]).find(Boolean);
  return ok({ address: toBaseUrl(url.value), region: inputRegion || (hostRegion ?? DEFAULT_REGION) });
}

/** `path` is the bucket's name, optionally followed by folders, as in `my-bucket/quorum`. */
function resolveAmazonBucket(path: string, region: string): ReturnType<typeof parseBucketUrl> {
  const [bucket = '', ...folders] = path.split('/');
  if (!/^[a-z\d][a-z\d.-]+$/.test(bucket) || !/^[a-z\d-]*$/.test(region)) return failed('malformed');
  const host = region === '' ? 's3.amazonaws.com' : `s3.${region}.amazonaws.com`;
  // Amazon's TLS certificates don't cover bucket names that contain dots, so those buckets need a path-style URL.
  const root = bucket.includes('.') ? `${host}/${bucket}` : `${bucket}.${host}`;
  const url = parseWebUrl([root, ...folders.map(encodeURIComponent)].join('/'));
  return url.ok ? ok({ address: toBaseUrl(url.value), region: region || DEFAULT_REGION }) : url;
}
