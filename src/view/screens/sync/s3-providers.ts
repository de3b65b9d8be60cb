/**
 * The well-known S3-compatible services. `address` is a template for the bucket's URL, and `setUp` says how to
 * configure CORS.
 */
export const s3Providers: readonly { readonly name: string; readonly address: string; readonly setUp: string }[] = [
  {
    name: 'Amazon S3',
    address: 'https://BUCKET.s3.REGION.amazonaws.com',
    setUp: 'Paste the CORS rule under Permissions.',
  },
  {
    name: 'Cloudflare R2',
    address: 'https://ACCOUNT.r2.cloudflarestorage.com/BUCKET',
    setUp: 'Paste the CORS rule under Settings.',
  },
  {
    name: 'Backblaze B2',
    address: 'https://s3.REGION.backblazeb2.com/BUCKET',
    setUp:
      'Use the command. B2 keeps every old version, so add a lifecycle rule that keeps only the last in “quorum/”.',
  },
  { name: 'Hetzner', address: 'https://BUCKET.fsn1.your-objectstorage.com', setUp: 'Use the command.' },
  { name: 'OVHcloud', address: 'https://BUCKET.s3.gra.io.cloud.ovh.net', setUp: 'Use the command.' },
  { name: 'Scaleway', address: 'https://BUCKET.s3.fr-par.scw.cloud', setUp: 'Use the command.' },
  {
    name: 'Garage and SeaweedFS',
    address: 'https://SERVER/BUCKET',
    setUp: 'Use the command, with a key that owns the bucket.',
  },
  {
    name: 'MinIO',
    address: 'https://SERVER/BUCKET',
    setUp: 'Skip the CORS rule, because MinIO allows every site unless MINIO_API_CORS_ALLOW_ORIGIN is set.',
  },
];
