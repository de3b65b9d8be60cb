import { encodeQR } from 'qr';

/** @typedef {ReturnType<typeof import('node:os').networkInterfaces>} NetworkInterfaces */

const PHONE_ADVICE = 'To install it on a phone, export the site to a host with HTTPS, as docs/hosting.md describes.';

const LOOPBACK_HOST = /^(localhost|127\.[\d.]+|\[::1\])$/;

/**
 * Says where a server can be reached. For a phone, it adds a QR code and what plain HTTP cannot do.
 * @param {string} url The address that the server listens at.
 * @param {NetworkInterfaces} interfaces
 * @param {boolean} hasColours
 */
export function formatServerMessage(url, interfaces, hasColours) {
  const { hostname } = new URL(url);
  if (LOOPBACK_HOST.test(hostname)) return `Quorum is at ${url}\n${PHONE_ADVICE}`;
  const isWildcard = hostname === '0.0.0.0' || hostname === '[::]';
  const toUrl = (/** @type {string} */ host) => url.replace(hostname, host);
  const firstLine = `Quorum is at ${isWildcard ? toUrl('localhost') : url}`;
  const [first, ...others] = isWildcard ? listNetworkAddresses(interfaces).map(toUrl) : [url];
  if (first === undefined) return `${firstLine}\nThis computer isn't on a network, so no other device can reach it.`;
  const code = encodeQR(first, 'ascii', { ecc: 'low', border: 2 }).replace(/\n$/, '');
  return [
    firstLine,
    `\nOn a phone on the same network, open ${first}\n`,
    // White on black, so that the code is not inverted in a light terminal.
    hasColours ? code.replace(/.+/g, '\u001B[97;40m$&\u001B[0m') : code,
    ...others.map((other) => `If that doesn't work, try ${other}`),
    '\nThe phone stores its progress under that address. If this computer gets another one, Quorum starts empty there,',
    'so keep a backup.',
    '\nReading, reviews and checks work at this URL. Installing the app and using it offline need HTTPS:',
    'export the site and put it on a static host, as docs/hosting.md describes.',
  ].join('\n');
}

/**
 * Home networks come first, because the others often belong to containers or to a VPN.
 * @param {NetworkInterfaces} interfaces
 */
function listNetworkAddresses(interfaces) {
  const all = Object.values(interfaces)
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
  const rank = (/** @type {string} */ address) => ['10.', '192.168.'].findIndex((start) => address.startsWith(start));
  return all.toSorted((a, b) => rank(b) - rank(a));
}
