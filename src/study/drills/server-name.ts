/** Returns the letter that drills use as the name of the server at this index. */
export const serverName = (serverIndex: number): string => 'ABCDEFG'.charAt(serverIndex);
