/** Warnings about a file and its import. */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { type Import, showImportOptions } from '../api/client.ts';
import { importPath } from '../links.ts';
import { useTexts } from '../texts/language.ts';

/**
 * The import would do something else than the file suggests (AMT-9, PYE-4). The warnings stay after the start, because an
 * API client may start an import that nobody has previewed.
 */
export function FirstWarnings({ one }: { one: Import }) {
  const { none } = useTexts().partners.unknown;
  if (one.state === 'CHECKING') return null;
  const namesNoPartner =
    one.startedBy === null &&
    one.kind === 'stations' &&
    one.undoesImportId === null &&
    one.partnerOrgId === null &&
    one.rows.CREATED + one.rows.REFUSED > 0 &&
    !one.columns.some(({ name }) => name === 'partnerName');
  return [...one.warnings, ...(namesNoPartner ? [none] : [])].map((warning) => (
    <Alert key={warning} type="warning" showIcon title={warning} />
  ));
}

const isOtherBatch = (one: Import, earlier: Import): boolean =>
  one.paymentOrderId !== earlier.paymentOrderId || one.batchNo !== earlier.batchNo;

export function Warnings({ one }: { one: Import }) {
  const { imports: words } = useTexts();
  const isPreview = one.state === 'CHECKED';
  // An import that continues another one always has the same file.
  const id = (one.review.continuesImportId === null ? one.sameFileAs : null) ?? '';
  const same = useQuery({ ...showImportOptions({ path: { id } }), enabled: isPreview && id !== '' }).data;
  return (
    <>
      {isPreview && same?.startedBy != null ? (
        <Alert
          type="warning"
          showIcon
          title={
            <span className="facts">
              {words.sameFile} <Link to={importPath(same.id)}>{words.seeSameFile}</Link>
            </span>
          }
          description={
            one.batchNo !== null && isOtherBatch(one, same) ? words.sameFileOfOtherBatch : undefined
          }
        />
      ) : null}
      {one.notes.length === 0 ? null : (
        <Alert type="info" showIcon title={one.notes.map((note) => <div key={note}>{note}</div>)} />
      )}
    </>
  );
}
