/** Fields that the bodies for stations, project companies and mappings share. */

import { z } from 'zod';
import { absentMonthsOf, type MappingPeriod } from '../../domain/stations/mapping-period.ts';
import { id } from '../body-fields.ts';
import { month } from '../fields.ts';
import { column } from '../headings.ts';
import { IS_BLANK } from '../schema-texts.ts';

export const PROJECT_COMPANY_ID_COLUMN = column('projectCompanyId', 'Project company id', '项目公司编号');

export const absentMonths = z.array(month).optional().meta({
  description: 'Set only if the station left this partner and later returned: the months in between.',
});

/** A stored mapping as the API shows it. */
export function withAbsentMonths<Mapping extends MappingPeriod>({
  absentMonths: stored = null,
  ...mapping
}: Mapping): Omit<Mapping, 'absentMonths'> & { readonly absentMonths?: string[] } {
  return stored === null ? mapping : { ...mapping, absentMonths: absentMonthsOf({ absentMonths: stored }) };
}

export const shortText = (lengthMax: number) => z.string().trim().min(1, IS_BLANK).max(lengthMax);

/** `007` is the id 7. */
export const plainId = id.transform((text) => String(BigInt(text)));

export const givenId = plainId
  .optional()
  .meta({ description: 'The id that your own platform has. If it is left out, one is generated.' });
