/** Builds a bucket's CORS rule, which allows pages from `origin` to make only the requests that sync needs. */
export const buildCorsRule = (origin: string): Readonly<Record<string, readonly string[] | number>> => ({
  AllowedOrigins: [origin],
  AllowedMethods: ['GET', 'PUT'],
  // The headers are listed because not every S3 service supports `*` here.
  AllowedHeaders: ['authorization', 'x-amz-content-sha256', 'x-amz-date'],
  ExposeHeaders: ['ETag'],
  MaxAgeSeconds: 7200,
});

/** Builds the lines of an AWS CLI command that sets the CORS rule. It also works with other S3-compatible services. */
export const buildCorsCommand = (origin: string): readonly string[] => [
  'aws s3api put-bucket-cors \\',
  '  --endpoint-url https://SERVER \\',
  '  --region REGION --bucket BUCKET \\',
  `  --cors-configuration '${JSON.stringify({ CORSRules: [buildCorsRule(origin)] })}'`,
];

/** Builds the equivalent CORS settings for Gitea, as lines for its `app.ini`. */
export const buildGiteaCorsConfig = (origin: string): readonly string[] => [
  '[cors]',
  'ENABLED = true',
  `ALLOW_DOMAIN = ${origin}`,
  'HEADERS = Authorization,Content-Type',
];
