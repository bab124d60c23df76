/** English texts about backups and the generated key. */
import type * as zh from './texts-zh.ts';

export const backups: typeof zh.backups = {
  latest: (time, age) => `Latest backup: ${time} (${age})`,
  hoursAgo: (hours) => ['less than an hour ago', 'an hour ago'][hours] ?? `${hours} hours ago`,
  daysAgo: (days) => `${days} days ago`,
  none: 'There is no backup yet',
  plan: (folder, kept) =>
    `A backup goes to ${folder} each day, and the last ${kept === 1 ? 'one is' : `${kept} are`} kept.`,
  off: 'Automatic backups are off.',
  onSameDisk: 'Keep a copy in another place',
  failed: 'The last attempt failed',
  sameDisk:
    'The backups are on the same disk as the data, and would be lost with it. Set ROOFTALLY_BACKUP_DIR to a folder on another disk, or copy them elsewhere regularly.',
  saveKey: 'Save the encryption key in another place',
  whyKey: (file) =>
    `Backups do not contain the key. Without it, all payees must be entered again. Copy the server’s file ${file} to a USB drive or a password manager, apart from the backups.`,
  keySaved: 'I have saved the key',
  confirmKey: (name) =>
    `Confirm that the copy is not on this server, and has a line that begins with “${name}:”.`,
};
