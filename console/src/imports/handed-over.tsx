/** A cashier uploads the bank's results, and a clerk confirms them (USR-21). */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { useEffect } from 'react';
import { type Import, type ImportKind, listImportsOptions } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useMayDo } from '../parts/missing-roles.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { addImports } from './drop/dropped-files.ts';
import { hasWork, lacksColumn, lacksStatement, onlyAsks } from './preview.ts';

export const waitsForClerk = (one: Import) =>
  one.isHandedOver &&
  one.declinedBy === null &&
  (hasWork(one) || onlyAsks(one) || lacksStatement(one) || lacksColumn(one));

/** A file that is being checked again, for example after the cashier has answered a question, must not be left behind. */
const mayWaitForClerk = (one: Import): boolean =>
  waitsForClerk(one) || (one.isHandedOver && one.declinedBy === null && one.state === 'CHECKING');

/** Whether the user may answer the questions of this file, and decline it. */
export function useMayPrepare(one: Import, { name, role, uploadRole }: ImportKind): boolean {
  const label = useTexts().imports.kinds[name].action;
  return useMayDo(role, label, one.createdBy === useMe()?.name ? uploadRole : role);
}

/** If the address asks for it, the waiting files join the dropped ones, so that one click confirms all. */
export function useHandedOverFiles(): void {
  const [{ handedOver }] = useFilters(['handedOver']);
  const { data } = useQuery({
    ...listImportsOptions({ query: { kind: 'results', limit: 200 } }),
    enabled: handedOver !== undefined,
    gcTime: 0,
    staleTime: Infinity,
  });
  const isLoaded = data !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: later uploads must not join a list that is being read
  useEffect(() => data && addImports(data.items.filter(mayWaitForClerk).reverse()), [isLoaded]);
}

export function HandedOverNotice({ one, kind }: { one: Import; kind: ImportKind }) {
  const { drop: words } = useTexts();
  const mayStart = useMe()?.roles.includes(kind.role);
  if (!waitsForClerk(one)) return null;
  if (mayStart) return <span className="soft">{words.uploadedBy(one.createdBy)}</span>;
  return (
    <Alert
      type="success"
      showIcon
      title={words.handedOver}
      description={lacksColumn(one) ? words.clerkAssigns : undefined}
    />
  );
}
