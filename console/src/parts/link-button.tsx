import { Button, type ButtonProps } from 'antd';
import type { ReactNode } from 'react';
import { useHref, useLinkClickHandler } from 'react-router';

interface LinkButtonProps extends Pick<ButtonProps, 'type' | 'size' | 'icon'> {
  readonly to: string;
  readonly children: ReactNode;
}

/** A link to another page of the console that looks like a button. */
export function LinkButton({ to, children, ...appearance }: LinkButtonProps) {
  // Navigates without reloading the page. Its type expects the event of a link, which a Button with `href` is.
  const follow = useLinkClickHandler(to);
  return (
    <Button {...appearance} href={useHref(to)} onClick={(event) => follow(event as never)}>
      {children}
    </Button>
  );
}
