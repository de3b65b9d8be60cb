/** Run in a page, it makes the device offer to share files and then refuse, so that the app saves the file instead. */
export function refuseSharing(): void {
  navigator.canShare = () => true;
  navigator.share = () => Promise.reject(new DOMException('Refused', 'NotAllowedError'));
}

/** Run in a page, it imitates the installed app on an iPhone, whose first share comes too long after the tap. */
export function expireFirstShare(): void {
  let shares = 0;
  Object.assign(navigator, { standalone: true });
  navigator.canShare = () => true;
  navigator.share = async () => {
    if (shares++ === 0) throw new DOMException('Expired', 'NotAllowedError');
  };
}
