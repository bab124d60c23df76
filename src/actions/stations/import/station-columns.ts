/** The columns by which a row of a file names a partner and a station. The headings of exported lists are read too. */
import type { TableColumn, TableColumns } from '../../../files/table.ts';

export const NAMING_COLUMNS = {
  /** The partner's code, name or id. */
  partnerName: {
    kind: 'text',
    heading: { en: 'Partner', zh: '合作方' },
    otherHeadings: ['合作方名称', '合作伙伴', '合作商', '合作单位', 'Partner name'],
  },
  platformStationNo: {
    kind: 'code',
    heading: { en: 'Our station number', zh: '我方站号' },
    otherHeadings: ['平台站号', '我方电站编码', '我方电站编号', '平台电站编码', 'Platform station number'],
  },
  partnerStationNo: {
    kind: 'code',
    heading: { en: 'Partner’s station number', zh: '合作方站号' },
    otherHeadings: ['合作方电站编码', '对方站号', '对方电站编码', 'Partner station number'],
  },
  householdName: {
    kind: 'text',
    heading: { en: 'Household', zh: '户主姓名' },
    otherHeadings: ['户主', '农户', '农户姓名', '户名', '业主', '业主姓名', '姓名', 'Household name'],
    spareHeadings: ['客户姓名', '用户姓名'],
  },
  /** Needed only if several of our stations have the same number. */
  platformStationId: {
    kind: 'code',
    // 我方电站编号 is read as the station's number.
    heading: { en: 'Our station id', zh: '我方电站ID' },
    otherHeadings: ['平台电站编号', '平台电站ID', '电站ID', 'Platform station id', 'Station id'],
  },
} as const satisfies TableColumns;

/** For files about our own side, where a station number without a further word is ours. */
export const OWN_STATION_NO_COLUMN = {
  ...NAMING_COLUMNS.platformStationNo,
  otherHeadings: [
    ...NAMING_COLUMNS.platformStationNo.otherHeadings,
    ...['电站编号', '电站编码', '站号', '电站号', '站点编号', 'Station number', 'Station no', 'stationNo'],
  ],
  spareHeadings: ['发电户号'],
} as const satisfies TableColumn;

/** For files in which the household is only compared, and 户名 or 姓名 may mean the holder of an account (IMP-10). */
export const COMPARED_HOUSEHOLD_COLUMN = {
  kind: 'text',
  heading: NAMING_COLUMNS.householdName.heading,
  spareHeadings: ['户主', '农户姓名', '农户', '业主姓名', '业主'],
} as const satisfies TableColumn;

export const COMPARED_HOUSEHOLD_HINT = {
  en: 'Optional. It changes nothing, but is compared with the station’s household.',
  zh: '可不填。不会更改任何内容，仅用于与该电站的户主比对。',
} as const;
