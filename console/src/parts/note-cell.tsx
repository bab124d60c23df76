/** The last note on a station's month, and a way to add one: "called on 3 November, correction follows". */
import { EditOutlined } from '@ant-design/icons';
import { useQueryClient } from '@tanstack/react-query';
import { Button, Flex, Input, Popover, Tooltip } from 'antd';
import { useState } from 'react';
import { NOTE_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { createNoteMutation, type Note } from '../api/client.ts';
import { usePausedRefresh } from '../api/use-paused-refresh.ts';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';
import { useMayDo } from './missing-roles.tsx';
import { Refusal } from './refusal.tsx';

interface NoteCellProps {
  readonly stationId: string | null;
  readonly month: string;
  readonly lastNote: Note | null;
  readonly noteCount: number;
}

export function NoteCell({ stationId, month, lastNote, noteCount }: NoteCellProps) {
  const { notes } = useTexts();
  const formats = useFormats();
  return (
    <Flex gap={8} align="flex-start" style={{ maxWidth: 300, whiteSpace: 'normal' }}>
      {stationId === null ? null : <AddNote stationId={stationId} month={month} />}
      {lastNote === null ? null : (
        <div>
          {lastNote.text}
          <div className="soft">
            {notes.by(lastNote.author, formats.time(lastNote.createTime))}
            {noteCount > 1 ? ` · ${notes.more(noteCount)}` : ''}
          </div>
        </div>
      )}
    </Flex>
  );
}

/** Only clerks see it. */
export function AddNote({ stationId, month }: { stationId: string; month: string }) {
  const { notes } = useTexts();
  return useMayDo('clerk', notes.add) ? <NoteForm stationId={stationId} month={month} /> : null;
}

function NoteForm({ stationId, month }: { stationId: string; month: string }) {
  const { notes } = useTexts();
  const [open, setOpen] = useState(false);
  usePausedRefresh(open);
  const [text, setText] = useState('');
  const queries = useQueryClient();
  const save = useSingleMutation(
    {
      ...createNoteMutation(),
      onSuccess: async () => {
        setText('');
        setOpen(false);
        await queries.invalidateQueries();
      },
    },
    open,
  );
  const form = (
    <Flex vertical gap={8} style={{ width: 300 }}>
      <Input.TextArea
        autoFocus
        rows={3}
        maxLength={NOTE_LENGTH_MAX}
        aria-label={notes.add}
        placeholder={notes.placeholder}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <Refusal error={save.error} />
      <Flex gap={8} justify="end">
        <Button onClick={() => setOpen(false)}>{notes.cancel}</Button>
        <Button
          type="primary"
          disabled={text.trim() === ''}
          loading={save.isPending}
          onClick={() => save.mutate({ body: { stationId, billYearMonth: month, text: text.trim() } })}
        >
          {notes.save}
        </Button>
      </Flex>
    </Flex>
  );
  return (
    <Popover open={open} onOpenChange={setOpen} trigger="click" content={form} destroyOnHidden>
      <Tooltip title={open ? undefined : notes.add}>
        <Button type="text" size="small" icon={<EditOutlined />} aria-label={notes.add} />
      </Tooltip>
    </Popover>
  );
}
