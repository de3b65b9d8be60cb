/**
 * Runs in the page. Makes the device claim that it can share files and then reject the share, so that the app saves the
 * file instead.
 */
export function refuseSharing(): void {
  navigator.canShare = () => true;
  navigator.share = () => Promise.reject(new DOMException('Refused', 'NotAllowedError'));
}

/**
 * Runs in the page. Imitates the installed app on an iPhone, where the first share fails because it comes too long
 * after the tap.
 */
export function expireFirstShare(): void {
  let shareCount = 0;
  Object.assign(navigator, { standalone: true });
  navigator.canShare = () => true;
  navigator.share = async () => {
    if (shareCount++ === 0) throw new DOMException('Expired', 'NotAllowedError');
  };
}
