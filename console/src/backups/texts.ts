/** Texts about backups and the generated key. */
import type { Say } from '../texts/say.ts';

export const backups = (t: Say) => ({
  latest: (time: string, age: string) =>
    t(`Latest backup: ${time} (${age})`, `最近一次备份：${time}（${age}）`),
  hoursAgo: (hours: number) =>
    t(
      ['less than an hour ago', 'an hour ago'][hours] ?? `${hours} hours ago`,
      hours === 0 ? '不到 1 小时前' : `${hours} 小时前`,
    ),
  daysAgo: (days: number) => t(`${days} days ago`, `${days} 天前`),
  none: t('There is no backup yet', '还没有备份'),
  plan: (folder: string, kept: number) =>
    t(
      `A backup is saved to ${folder} each day, and the last ${kept === 1 ? 'one is' : `${kept} are`} kept.`,
      `每天备份到 ${folder}，保留 ${kept} 份。`,
    ),
  off: t('Automatic backups are off.', '自动备份已关闭。'),
  onSameDisk: t('Keep a copy of the backups elsewhere', '备份需要另存一处'),
  failed: t('The last backup failed', '上次备份失败'),
  sameDisk: t(
    'The backups are on the same disk as the data, and would be lost with it. Set ROOFTALLY_BACKUP_DIR to a folder on another disk, or copy them elsewhere regularly.',
    '备份与数据在同一块磁盘上，磁盘损坏时会一起丢失。请将 ROOFTALLY_BACKUP_DIR 设为另一块磁盘上的目录，或定期把备份复制到别处。',
  ),
  saveKey: t('Save the encryption key in another place', '请将加密密钥另存一份'),
  whyKey: (file: string) =>
    t(
      `Backups do not contain the key. If the key is lost, all payees’ bank accounts must be entered again. Copy the server’s file ${file} to a USB drive or a password manager, and keep it separate from the backups.`,
      `备份不包含密钥。密钥丢失后，所有收款账户都要重新录入。请将服务器上的文件 ${file} 复制到 U 盘或密码管理器，与备份分开保管。`,
    ),
  keySaved: t('I have saved the key', '我已另存密钥'),
  confirmKey: (name: string) =>
    t(
      `Confirm that the copy is not on this server, and has a line that begins with “${name}:”.`,
      `请确认：副本不在这台服务器上，且其中有以“${name}:”开头的一行。`,
    ),
});
