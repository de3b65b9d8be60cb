/** Returns the letter that drills use as the name of the server at this index. */
export const serverName = (server: number): string => 'ABCDEFG'.charAt(server);
