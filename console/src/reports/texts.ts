/** Texts that all reports share. */
import type { Say } from '../texts/say.ts';

export const reportSheet = (t: Say) => ({
  made: (time: string) => t(`Generated on ${time} (Beijing time)`, `制表时间：${time}`),
  print: t('Print', '打印'),
});
