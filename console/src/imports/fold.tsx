/** A part of an import's page that is folded until it asks something, or a person opens it (IMP-48). */
import { type ReactNode, useState } from 'react';

interface Props {
  readonly title: string;
  /** Stands beside the title, also when the part is folded. */
  readonly about?: string;
  readonly isNeeded: boolean;
  readonly children: ReactNode;
}

export function Fold({ title, about, isNeeded, children }: Props) {
  const [isOpen, setOpen] = useState(isNeeded);
  const [wasNeeded, setWasNeeded] = useState(isNeeded);
  // It stays open after its question is answered, so that the answer can be seen and changed.
  if (isNeeded && !wasNeeded) {
    setWasNeeded(true);
    setOpen(true);
  }
  return (
    <details className="fold" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <h2 className="subtitle">{title}</h2> <span className="soft">{about}</span>
      </summary>
      {isOpen ? <div className="fold-content">{children}</div> : null}
    </details>
  );
}
