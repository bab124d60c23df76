/** Chinese texts about backups and the generated key. */

export const backups = {
  latest: (time: string, age: string) => `最近一次备份：${time}（${age}）`,
  hoursAgo: (hours: number) => (hours === 0 ? '不到 1 小时前' : `${hours} 小时前`),
  daysAgo: (days: number) => `${days} 天前`,
  none: '还没有备份',
  plan: (folder: string, kept: number) => `每天备份到 ${folder}，保留 ${kept} 份。`,
  off: '自动备份已关闭。',
  onSameDisk: '备份需要另存一处',
  failed: '上次备份失败',
  sameDisk:
    '备份与数据在同一块磁盘上，磁盘损坏时会一起丢失。请将 ROOFTALLY_BACKUP_DIR 设为另一块磁盘上的目录，或定期把备份复制到别处。',
  saveKey: '请将加密密钥另存一份',
  whyKey: (file: string) =>
    `备份不包含密钥。密钥丢失后，所有收款账户都要重新录入。请将服务器上的文件 ${file} 复制到 U 盘或密码管理器，与备份分开保管。`,
  keySaved: '我已另存密钥',
  confirmKey: (name: string) => `请确认：副本不在这台服务器上，且其中有以“${name}:”开头的一行。`,
};
