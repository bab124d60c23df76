/** On a household's page: the details of the station and its owners, masked until a clerk reveals them (REG-1). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Descriptions, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { type HouseholdRegister, showRegisterOptions, showUploadsWithErasedOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { importPath } from '../links.ts';
import { Loaded, LoadingFailed } from '../parts/loaded.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { EditDetails, EraseDetails, SHOWN_FIELDS, useWholeDetails } from './register-dialogs.tsx';

export function HouseholdDetails({ platformStationId: id }: { platformStationId: string }) {
  const { register: words } = useTexts();
  const query = useQuery(showRegisterOptions({ path: { id } }));
  const { data } = query;
  if (query.isError && data === undefined)
    return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  return (
    <section aria-label={words.title} aria-busy={data === undefined}>
      {data === undefined ? (
        <Card size="small" title={words.title} loading />
      ) : (
        // Revealed values must not stay on the page for another station or owner.
        <DetailsCard key={`${id} ${data.people[0]!.ownerName}`} id={id} masked={data} />
      )}
    </section>
  );
}

function DetailsCard({ id, masked }: { id: string; masked: HouseholdRegister }) {
  const { register: words } = useTexts();
  const isClerk = useHasRole('clerk');
  const whole = useWholeDetails(id);
  const [showsUploads, setShowsUploads] = useState(false);
  const onErased = () => {
    whole.reset();
    setShowsUploads(true);
  };
  const buttons = (
    <Flex gap={8} wrap justify="end">
      {masked.hasPrivateValues && (
        <Button
          size="small"
          loading={whole.isPending}
          onClick={() => (whole.isSuccess ? whole.reset() : whole.mutate())}
        >
          {whole.isSuccess ? words.hide : words.reveal}
        </Button>
      )}
      <EditDetails id={id} onOpen={whole.reset} />
      {masked.hasPrivateValues && <EraseDetails id={id} people={masked.people} onErased={onErased} />}
    </Flex>
  );
  return (
    <Card size="small" title={words.title} extra={isClerk && buttons}>
      <Flex vertical gap={8}>
        <Refusal error={whole.error} />
        <Values details={whole.data ?? masked} />
        {masked.hasErased && showsUploads && <Uploads id={id} />}
        {masked.hasErased && !showsUploads && (
          <div>
            <Button size="small" onClick={() => setShowsUploads(true)}>
              {words.uploads.find}
            </Button>
          </div>
        )}
      </Flex>
    </Card>
  );
}

function Values({ details }: { details: HouseholdRegister }) {
  const { register: words, stationHistory } = useTexts();
  const [owner, ...others] = details.people;
  const values = { ...details, ...owner! };
  const items = SHOWN_FIELDS.filter((field) => values[field] !== null).map((field) => ({
    key: field,
    label: words.fields[field],
    children: values[field],
  }));
  return (
    <>
      {items.length === 0 ? (
        <span className="soft">{words.empty}</span>
      ) : (
        <Descriptions size="small" column={{ xs: 1, sm: 2, md: 2, lg: 3, xl: 4, xxl: 4 }} items={items} />
      )}
      {others
        .filter(({ phone, idNumber }) => phone ?? idNumber)
        .map(({ ownerId, ownerName, isOwner, phone, idNumber }) => (
          <div key={`${ownerId} ${ownerName}`} className="soft">
            {(isOwner ? words.formerOwner : words.otherName)(ownerName || stationHistory.noName)} ·{' '}
            {words.fields.phone} {phone ?? '–'} · {words.fields.idNumber} {idNumber ?? '–'}
          </div>
        ))}
    </>
  );
}

/** The search reads the receipts of many uploads, so it runs only on request. */
function Uploads({ id }: { id: string }) {
  const { uploads: words } = useTexts().register;
  const formats = useFormats();
  const query = useQuery(showUploadsWithErasedOptions({ path: { id } }));
  return (
    <Loaded query={query}>
      {({ uploads }) =>
        uploads.length === 0 ? (
          <Alert type="success" showIcon title={words.none} />
        ) : (
          <Alert
            type="warning"
            showIcon
            title={words.some}
            description={uploads.map((one) => (
              <div key={one.id}>
                <Link to={importPath(one.id)}>
                  {[one.fileName, one.createdBy, formats.time(one.createTime)].filter(Boolean).join(' · ')}
                </Link>
              </div>
            ))}
          />
        )
      }
    </Loaded>
  );
}
