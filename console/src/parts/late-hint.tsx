/** Says that work is going on. Most requests are answered at once, so the hint appears only if this one is not. */
import { Typography } from 'antd';
import { type ReactNode, useEffect, useState } from 'react';

const HINT_AFTER_MS = 1_500;

export function LateHint({ children }: { readonly children: ReactNode }) {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), HINT_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate) return null;
  return (
    <Typography.Text type="secondary" role="status" style={{ alignSelf: 'center' }}>
      {children}
    </Typography.Text>
  );
}
