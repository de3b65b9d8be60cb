/** The rule that a bucket needs so that pages from `origin` can sync with it, and can do nothing else. */
export const buildCorsRule = (origin: string): Readonly<Record<string, readonly string[] | number>> => ({
  AllowedOrigins: [origin],
  AllowedMethods: ['GET', 'PUT'],
  // Not every service understands `*` here.
  AllowedHeaders: ['authorization', 'x-amz-content-sha256', 'x-amz-date'],
  ExposeHeaders: ['ETag'],
  MaxAgeSeconds: 7200,
});

/** Sets that rule with Amazon's command line, which other services understand too. */
export const buildCorsCommand = (origin: string): readonly string[] => [
  'aws s3api put-bucket-cors \\',
  '  --endpoint-url https://SERVER \\',
  '  --region REGION --bucket BUCKET \\',
  `  --cors-configuration '${JSON.stringify({ CORSRules: [buildCorsRule(origin)] })}'`,
];

/** The same for Gitea, as lines of its configuration. */
export const buildGiteaCorsConfig = (origin: string): readonly string[] => [
  '[cors]',
  'ENABLED = true',
  `ALLOW_DOMAIN = ${origin}`,
  'HEADERS = Authorization,Content-Type',
];
