import type { TableRow } from '../../../files/table.ts';

/** Identifies a row within its file. Each sheet has its own row numbers. */
export const placeOf = ({ sheet, rowNo }: TableRow): string => `${sheet}/${rowNo}`;
