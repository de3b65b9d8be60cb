/** Builds a bucket's CORS rule, which allows pages from `origin` to make only the requests that sync needs. */
export const buildCorsRule = (origin: string): Readonly<Record<string, readonly string[] | number>> => ({
  AllowedOrigins: [origin],
  AllowedMethods: ['GET', 'PUT'],
  // The headers are listed because not every S3 service supports `*` here.
  AllowedHeaders: ['authorization', 'x-amz-content-sha256', 'x-amz-date'],
  ExposeHeaders: ['ETag'],
  MaxAgeSeconds: 7200,
});

/**
 * Builds a shell script that adds the CORS rule with the AWS CLI, which also works with other S3-compatible services.
 * S3 can only replace all of a bucket's rules, so the script reads them first, and changes nothing if that fails.
 */
export const buildCorsCommand = (origin: string): readonly string[] => [
  'bucket() {',
  '  aws s3api "$@" --output json \\',
  '    --endpoint-url https://SERVER \\',
  '    --region REGION --bucket BUCKET',
  '}',
  `rule='${JSON.stringify(buildCorsRule(origin))}'`,
  // If the bucket has no rules, the CLI prints the error's code or, for Garage, only its status.
  "if bucket get-bucket-cors 2>&1 | grep -qi -e NoSuchCORS -e '(404)'",
  'then rules="[$rule]"',
  'else rules=$(bucket get-bucket-cors --query "[CORSRules, \\`$rule\\`][]")',
  'fi && bucket put-bucket-cors --cors-configuration "{\\"CORSRules\\": $rules}"',
];

/** Builds the equivalent CORS settings for Gitea, as lines for its `app.ini`. */
export const buildGiteaCorsConfig = (origin: string): readonly string[] => [
  '[cors]',
  'ENABLED = true',
  `ALLOW_DOMAIN = ${origin}`,
  'HEADERS = Authorization,Content-Type',
];
