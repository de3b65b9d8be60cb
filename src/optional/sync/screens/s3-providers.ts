/** The well-known S3-compatible services. `urlTemplate` is the form of a bucket's URL. */
export const s3Providers: readonly {
  readonly name: string;
  readonly urlTemplate: string;
  readonly corsInstructions: string;
}[] = [
  {
    name: 'Amazon S3',
    urlTemplate: 'https://BUCKET.s3.REGION.amazonaws.com',
    corsInstructions: 'Add the CORS rule under Permissions.',
  },
  {
    name: 'Cloudflare R2',
    urlTemplate: 'https://ACCOUNT.r2.cloudflarestorage.com/BUCKET',
    corsInstructions: 'Add the CORS rule under Settings.',
  },
  {
    name: 'Backblaze B2',
    urlTemplate: 'https://s3.REGION.backblazeb2.com/BUCKET',
    corsInstructions:
      'Use the command. B2 keeps every old version, so add a lifecycle rule that keeps only the last in “quorum/”.',
  },
  { name: 'Hetzner', urlTemplate: 'https://BUCKET.fsn1.your-objectstorage.com', corsInstructions: 'Use the command.' },
  { name: 'OVHcloud', urlTemplate: 'https://BUCKET.s3.gra.io.cloud.ovh.net', corsInstructions: 'Use the command.' },
  { name: 'Scaleway', urlTemplate: 'https://BUCKET.s3.fr-par.scw.cloud', corsInstructions: 'Use the command.' },
  {
    name: 'Garage and SeaweedFS',
    urlTemplate: 'https://SERVER/BUCKET',
    corsInstructions: 'Use the command, with a key that owns the bucket.',
  },
  {
    name: 'MinIO',
    urlTemplate: 'https://SERVER/BUCKET',
    corsInstructions: 'Skip the CORS rule, because MinIO allows every site unless MINIO_API_CORS_ALLOW_ORIGIN is set.',
  },
];
