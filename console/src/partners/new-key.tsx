/** Shows a new API key once, with an example request that the partner can try immediately. */
import { useQuery } from '@tanstack/react-query';
import { listStationMappingsOptions, type NewCredential } from '../api/client.ts';
import { CopyableText } from '../parts/copyable-text.tsx';
import { SecretDialog } from '../parts/secret-dialog.tsx';
import { nowInShanghai } from '../shanghai-time.ts';
import { useTexts } from '../texts/language.ts';

interface NewKeyProps {
  readonly credential: NewCredential;
  readonly close: () => void;
}

export function NewKey({ credential, close }: NewKeyProps) {
  const { partners: words } = useTexts();
  const { partnerOrgId, key, signing, signingSecret } = credential;
  const stations = useQuery(listStationMappingsOptions({ query: { partnerOrgId, limit: 1 } }));
  const stationNo = stations.data?.items[0]?.partnerStationNo ?? 'A-0001';
  const isSigned = signing === 'REQUIRED';
  return (
    <SecretDialog title={words.newKey} words={words} close={close}>
      <CopyableText name={words.key} text={key} />
      {signingSecret === undefined ? null : <CopyableText name={words.signingSecret} text={signingSecret} />}
      {isSigned ? <CopyableText name="key.json" text={JSON.stringify(credential)} /> : null}
      <CopyableText
        name={words.example}
        about={isSigned ? words.signedExampleAbout : words.exampleAbout}
        text={isSigned ? signedExample() : curlExample(key, stationNo)}
      />
    </SecretDialog>
  );
}

/** An example request that checks one bill. The server stores nothing. */
function curlExample(key: string, stationNo: string): string {
  const bill = { billYearMonth: lastMonth(), rent: '120.00' };
  const body = JSON.stringify({ stations: [{ partnerStationNo: stationNo, bills: [bill] }] });
  return [
    `curl -sS '${location.origin}/api/v1/pushes?dryRun=true' \\`,
    `  -H 'Authorization: Bearer ${key}' \\`,
    `  -H 'Idempotency-Key: first-try' -H 'Content-Type: application/json' \\`,
    // In a shell, a single quote within single quotes is written as '\''.
    `  --data '${body.replaceAll("'", String.raw`'\''`)}'`,
  ].join('\n');
}

function signedExample(): string {
  return `npx rooftally push bills.csv --url '${location.origin}' --sign key.json`;
}

function lastMonth(): string {
  return nowInShanghai().subtract(1, 'month').format('YYYY-MM');
}
