/** The rule that a bucket needs so that pages from `origin` can sync with it, and can do nothing else. */
export const corsRuleFor = (origin: string): Readonly<Record<string, readonly string[] | number>> => ({
  AllowedOrigins: [origin],
  AllowedMethods: ['GET', 'PUT'],
  AllowedHeaders: ['*'],
  ExposeHeaders: ['ETag'],
  MaxAgeSeconds: 7200,
});

/** The same for Gitea, as lines of its configuration. */
export const giteaCorsFor = (origin: string): readonly string[] => [
  '[cors]',
  'ENABLED = true',
  `ALLOW_DOMAIN = ${origin}`,
  'HEADERS = Authorization,Content-Type',
];
