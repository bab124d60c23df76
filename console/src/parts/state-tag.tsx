/** A state as a short word on a colour. The word is enough; nobody needs to see the colour to understand it. */
import { Tag } from 'antd';

export type Tone = 'good' | 'warn' | 'bad' | 'neutral';

export function StateTag({ tone, children }: { tone: Tone; children: string }) {
  return (
    <Tag className={`state ${tone}`} variant="filled">
      {children}
    </Tag>
  );
}
