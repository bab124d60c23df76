/** Why the partner, the station or the mapping that a row names was not found. */
import type { RowRefusal } from '../imports/import.ts';
import { type MappingPeriod, periodText } from './mapping-period.ts';

export const fault = (code: string, en: string, zh: string): RowRefusal => ({ code, message: { en, zh } });

/** A message names at most this many candidates. */
const NAMED_MAX = 5;

export const otherPartner = (name: string) =>
  fault(
    'OTHER_PARTNER',
    `This station belongs to another partner: ${name}. Import it there.`,
    `该电站属于其他合作方：${name}。请在该合作方处导入。`,
  );

export const unknownPartner = (name: string) =>
  fault(
    'NO_SUCH_PARTNER',
    `No partner has the code or name “${name}”. Check it, or create the partner first.`,
    `没有机构代码或名称为“${name}”的合作方。请检查，或先新建该合作方。`,
  );

export function partnerNotUnique(
  name: string,
  partners: readonly { readonly orgCode: string }[],
): RowRefusal {
  const codes = partners.slice(0, NAMED_MAX).map((partner) => partner.orgCode);
  return fault(
    'PARTNER_NOT_UNIQUE',
    `“${name}” is ambiguous: it matches the partners ${codes.join(', ')}. Write the partner’s code.`,
    `“${name}”不唯一，可能是合作方 ${codes.join('、')}。请填写合作方的机构代码。`,
  );
}

export const NO_STATION_NAMED = fault(
  'INVALID_FIELD',
  'The row names no station. Give our station number or the partner’s station number.',
  '此行未填写电站。请填写我方站号或合作方站号。',
);

export const unknownStation = (stationNo: string) =>
  fault(
    'NO_SUCH_PLATFORM_STATION',
    `We have no station ${stationNo}. Check the number, or create the station first.`,
    `我方没有电站 ${stationNo}。请检查站号，或先新建该电站。`,
  );

export const unknownStationId = (id: string) =>
  fault(
    'NO_SUCH_PLATFORM_STATION',
    `We have no station with the id ${id}. A station number belongs in the column “Our station number”.`,
    `没有我方电站ID为 ${id} 的电站。站号请填在“我方站号”列。`,
  );

export const idOfAnotherStation = (
  station: { readonly id: string; readonly stationNo: string },
  stationNo: string,
) =>
  fault(
    'STATIONS_DISAGREE',
    `The id ${station.id} belongs to our station ${station.stationNo}, not to ${stationNo}.`,
    `我方电站ID ${station.id} 属于电站 ${station.stationNo}，而不是 ${stationNo}。`,
  );

export function stationNotUnique(
  stationNo: string,
  stations: readonly { readonly id: string }[],
): RowRefusal {
  const ids = stations.slice(0, NAMED_MAX).map((station) => station.id);
  return fault(
    'STATION_NOT_UNIQUE',
    `The number ${stationNo} is ambiguous: ${stations.length} of our stations have it (ids ${ids.join(', ')}). Give “Our station id” too, or change the number of one station.`,
    `站号 ${stationNo} 不唯一：我方有 ${stations.length} 个电站使用该站号（我方电站ID ${ids.join('、')}）。请同时填写“我方电站ID”，或更改其中一个电站的站号。`,
  );
}

export const notMapped = (stationNo: string, partnerName: string | null) =>
  fault(
    'STATION_NOT_MAPPED',
    `Station ${stationNo} has no mapping with ${partnerName ?? 'any partner'}. Check the number, or create the mapping first.`,
    `电站 ${stationNo} 与${partnerName ?? '任何合作方'}之间没有站号对照。请检查站号，或先建立站号对照。`,
  );

export const stationsDisagree = (partnerStationNo: string, stationNo: string) =>
  fault(
    'STATIONS_DISAGREE',
    `The partner’s station ${partnerStationNo} is not mapped to our station ${stationNo}. Check both numbers.`,
    `合作方电站 ${partnerStationNo} 未关联到我方电站 ${stationNo}。请检查两个站号。`,
  );

type PartnerPeriod = MappingPeriod & { readonly partnerName: string };

export function monthNotMapped(
  stationNo: string,
  month: string,
  mappings: readonly PartnerPeriod[],
): RowRefusal {
  const shown = mappings.slice(0, NAMED_MAX);
  const en = shown.map((mapping) => `${mapping.partnerName} ${periodText(mapping).en}`).join('; ');
  const zh = shown.map((mapping) => `${mapping.partnerName} ${periodText(mapping).zh}`).join('；');
  return fault(
    'MONTH_NOT_MAPPED',
    `No mapping of station ${stationNo} covers ${month} (${en}). Check the month, or change the mapping.`,
    `电站 ${stationNo} 的站号对照均不包含 ${month}（${zh}）。请检查账期，或更改站号对照。`,
  );
}

export function severalPartners(
  stationNo: string,
  month: string,
  mappings: readonly PartnerPeriod[],
): RowRefusal {
  const names = mappings.slice(0, NAMED_MAX).map((mapping) => mapping.partnerName);
  return fault(
    'PARTNER_NOT_UNIQUE',
    `The partner is ambiguous: in ${month}, station ${stationNo} has mappings with ${names.join(', ')}. Name the partner.`,
    `合作方不唯一：${month} 电站 ${stationNo} 与${names.join('、')}均有站号对照。请填写合作方。`,
  );
}

export const unknownCompany = (name: string) =>
  fault(
    'UNKNOWN_COMPANY',
    `There is no project company “${name}”. Check the name, create the company first, or give its id too.`,
    `项目公司“${name}”不存在。请检查名称、先新建该项目公司，或同时填写项目公司编号。`,
  );

export const unknownCompanyId = (id: string) =>
  fault(
    'UNKNOWN_COMPANY',
    `There is no project company with the id ${id}. Give its name too.`,
    `编号为 ${id} 的项目公司不存在。请同时填写项目公司名称。`,
  );

export const companyNotUnique = (name: string) =>
  fault(
    'COMPANY_NOT_UNIQUE',
    `Several project companies have the name “${name}”. Give the id of the company too.`,
    `有多个项目公司名为“${name}”。请同时填写项目公司编号。`,
  );

export const companiesDisagree = (id: string, name: string) =>
  fault(
    'COMPANIES_DISAGREE',
    `The id ${id} and the name “${name}” do not belong to the same project company. Correct one of them, or leave it empty.`,
    `项目公司编号 ${id} 与名称“${name}”不属于同一个项目公司。请更正或清空其中一项。`,
  );

export const repeatedStation = (rowNo: number) =>
  fault(
    'REPEATED_IN_FILE',
    `Row ${rowNo} names the same station already. Keep only one of the rows.`,
    `第 ${rowNo} 行已包含同一电站。请只保留其中一行。`,
  );

export const OUR_STATION_UNCLEAR = fault(
  'FIELDS_MISSING',
  'The partner’s station number matches none or several of our stations. Give our station number, or the partner.',
  '该合作方站号未对应我方电站，或对应多个。请填写我方站号或合作方。',
);
